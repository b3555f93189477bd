"""Certificates that coordinators print at the counter, for one volunteer or a selection.

A *print* is the certificates that one request issues, which come as one PDF.
"""
