"""How is a mission shown to people who have no Sightline?

As one HTML file that loads nothing. :mod:`launcher.review.pages.run_page` writes that of a run. The report of an
evaluation has its pictures and its looks from here, too. :mod:`launcher.review.pages.moving_picture` shows a run as an
animated GIF.
"""
