<launch>
  <node pkg="nav2_map_server" exec="map_server" name="map_server">
    <param name="yaml_filename" value="$(dirname)/map.yaml" />
    <param name="frame_id" value="map" />
  </node>
  <node pkg="nav2_amcl" exec="amcl" name="amcl">
    <param name="global_frame_id" value="map" />
    <param name="odom_frame_id" value="odom" />
    <param name="base_frame_id" value="base_link" />
    <param name="scan_topic" value="/scan" />
    <param name="set_initial_pose" value="true" />
    <param name="initial_pose.x" value="6.000" />
    <param name="initial_pose.y" value="1.500" />
    <param name="initial_pose.yaw" value="0.0000" />
    <remap from="/tf" to="/tf" />
    <remap from="/tf_static" to="/tf_static" />
  </node>
  <node pkg="nav2_lifecycle_manager" exec="lifecycle_manager" name="lifecycle_manager">
    <param name="autostart" value="true" />
    <param name="node_names" value="map_server,amcl" value-sep="," />
  </node>
</launch>