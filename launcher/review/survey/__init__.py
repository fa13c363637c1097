"""Infers the walls' loss and the radios' sensitivity from the signals of a mission.

Start with :mod:`launcher.review.survey.building_survey`. No position that is used here rests on signal strengths, so
the fit cannot confirm the team's own guess of the walls.
"""
