"""The overview (概览): a year's key figures against the year before, by month and organisation.

A *measure* is one such figure, and a *reading* its value for one period and organisation. A *unit*
is a row of the breakdown: an organisation's own records, or those under one of its children.
The registers service computes hours, volunteers and retention, and the activities service fill
rate and no-shows.
"""
