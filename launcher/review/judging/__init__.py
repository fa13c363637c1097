"""What was a run worth?

Start with :mod:`launcher.review.judging.report`, which measures a mission. :mod:`launcher.review.judging.recordings`
merges and reads what its processes recorded.
"""
