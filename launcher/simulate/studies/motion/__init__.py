"""How often does the network hold on the way to a deployment?"""
