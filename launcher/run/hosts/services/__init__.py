"""What does a host start when it is switched on?"""
