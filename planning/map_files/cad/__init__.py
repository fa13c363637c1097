"""How does a CAD plan become a map?"""
