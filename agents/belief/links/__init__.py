"""Which links work? The peers measure them, and each voter combines the reports with the model of the radio.

Start with :mod:`agents.belief.links.link_belief`.
"""
