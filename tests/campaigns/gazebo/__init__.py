"""Missions in Gazebo, judged by its own poses and contact sensors. `make gazebo` runs them."""
