"""Jetlab for Python. See `jetlab.cluster`."""
