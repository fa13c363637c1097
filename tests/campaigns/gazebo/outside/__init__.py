"""Programs that run in the Python of Gazebo or of rclpy. They import nothing of Sightline."""
