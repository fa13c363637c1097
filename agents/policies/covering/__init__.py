"""Where do robots stand that are too few or too slow to follow a person? At the posts that cover most."""
