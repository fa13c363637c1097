"""Searches for the cheapest trees and chains of links. They work on graphs and weights, without geometry.

Start with :mod:`planning.trees.steiner` for new trees, and with :mod:`planning.trees.redeployment` if the robots
already have positions.
"""
