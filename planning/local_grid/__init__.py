"""What has a robot's scanner shown of the floor around it, and when?"""
