"""Is a ROS 2 robot fit for a mission? ``listening`` gathers a survey, and pure functions turn it into findings."""
