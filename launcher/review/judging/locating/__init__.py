"""How well did the team locate each person?

Start with :mod:`launcher.review.judging.locating.report_estimate`.
"""
