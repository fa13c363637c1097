"""How does a peer read the sensors that Linux has drivers for?"""
