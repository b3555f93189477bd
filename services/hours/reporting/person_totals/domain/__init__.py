"""Periods, places and the rows of the table."""
