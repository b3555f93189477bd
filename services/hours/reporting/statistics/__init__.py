"""Totals of hours by month, organisation and kind: for the office, by year, and for the public.

Article 18 of order 67 requires the annual statistics.
"""
