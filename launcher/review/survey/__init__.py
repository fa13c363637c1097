"""What do the signals of a mission say of its building and its radios?

Start with :mod:`launcher.review.survey.building_survey`. No position that is used here rests on signal strengths, so
the fit cannot confirm the team's own guess of the walls.
"""
