"""Reads who may be mentioned in a shared text, and who may be named there."""
