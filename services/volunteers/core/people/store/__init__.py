"""Volunteers' records, their search and their access log."""
