"""Shows a mission to people who do not have Sightline.

:mod:`launcher.review.pages.run_page` writes the report of a run as one self-contained HTML file.
:mod:`launcher.review.pages.moving_picture` shows a run as an animated GIF. These modules compute what is shown, and
:mod:`launcher.review.pages.templating` turns it into HTML and SVG. The other reports take their maps from here, too.
"""
