"""What do the filters make of measured ranges?"""
