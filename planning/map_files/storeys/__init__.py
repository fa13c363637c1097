"""How do the maps of several storeys become one building?"""
