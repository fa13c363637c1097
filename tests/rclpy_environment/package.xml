<package format="3">
  <name>PACKAGE</name>
  <version>0.0.0</version>
  <description>Only the types and fields that Sightline's tests use</description>
  <maintainer email="nobody@example.org">nobody</maintainer>
  <license>Apache-2.0</license>
  <member_of_group>rosidl_interface_packages</member_of_group>
</package>
