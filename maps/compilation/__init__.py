"""Compiles the numerical kernels, and keeps them in the user's cache for the next process, clone or environment."""
