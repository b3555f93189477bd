"""Decide whose hours wait for another witness, a coordinator's confirmation or an ID number."""
