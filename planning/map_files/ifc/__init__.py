"""How does a building model in IFC become storeys, stairs and lifts?"""
