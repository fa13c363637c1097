"""Did a robot hit anything or anybody, and did it behave at stairs and in zones?

Start with :mod:`launcher.review.judging.safety.contacts`.
"""
