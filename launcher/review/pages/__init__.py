"""Shows a mission to people who do not have Sightline.

:mod:`launcher.review.pages.run_page` writes the report of a run as one self-contained HTML file. The report of an
evaluation takes its pictures and its style from here, too. :mod:`launcher.review.pages.moving_picture` shows a run as
an animated GIF.
"""
