"""Totals, statements and reports of hours."""
