# Settings with which Nav2's Regulated Pure Pursuit keeps to Sightline's paths. Merge them into your Nav2 parameters.
controller_server:
  ros__parameters:
    # The controller needs the robot's velocity, or it keeps its shortest lookahead and turns very slowly.
    odom_topic: odom  # for a Jackal: platform/odom/filtered
    goal_checker_plugins: [general_goal_checker]  # Nav2's default behaviour tree asks for this name
    controller_plugins: [FollowPath]
    general_goal_checker:
      plugin: nav2_controller::SimpleGoalChecker
      xy_goal_tolerance: 0.08  # below tracking_error_m
      yaw_goal_tolerance: 3.15  # any heading will do at the end of a path
    FollowPath:
      plugin: nav2_regulated_pure_pursuit_controller::RegulatedPurePursuitController
      # The controller cuts a corner by a share of its lookahead, so that is short where the robot is slow.
      use_velocity_scaled_lookahead_dist: true
      lookahead_time: 0.5
      min_lookahead_dist: 0.2
      max_lookahead_dist: 0.9
      # The robot slows down in bends, and turns on the spot in sharp ones.
      use_regulated_linear_velocity_scaling: true
      regulated_linear_scaling_min_radius: 1.5
      regulated_linear_scaling_min_speed: 0.1
      use_rotate_to_heading: true
      rotate_to_heading_min_angle: 0.5
      rotate_to_heading_angular_vel: 1.2
      # Paths are short, and Sightline lowers the speed towards their ends.
      approach_velocity_scaling_dist: 0.3
velocity_smoother:
  ros__parameters:
    # By default it repeats a command for 1 s after the controller has died, but the guard allows for 0.55 s.
    velocity_timeout: 0.2
    # It limits the controller's output, by default to 0.5 m/s. Give your robot's speed_m_s, 0, and turning_rad_s.
    max_velocity: [2.0, 0.0, 2.0]  # those of a Jackal
    min_velocity: [-0.5, 0.0, -2.0]
    # By default it brakes at 2.5 m/s², but the guard counts on deceleration_m_s2. Give that, 0, and turning_rad_s2.
    max_decel: [-3.0, 0.0, -4.0]
    max_accel: [2.0, 0.0, 4.0]  # acceleration_m_s2, 0, and turning_rad_s2
