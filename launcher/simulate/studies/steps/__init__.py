"""What do the step detector and the track make of a recorded walk?"""
