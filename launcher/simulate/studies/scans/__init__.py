"""What would the guard make of a real laser scanner? A recorded drive is played through a robot's own code."""
