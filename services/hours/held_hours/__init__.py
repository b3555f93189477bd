"""Decide whose hours wait for a coordinator's confirmation or for an ID number."""
