"""The measures of the overview (工作概况): a year against the year before, by month and unit.

A *measure* is one such figure, and a *reading* its value for one period and organisation. A *unit*
is a row of the breakdown: an organisation's own records, or those under one of its children.
The registers service computes hours, volunteers and retention, and the activities service fill
rate and no-shows. The page itself, with its table of the work, belongs to the registers service.
"""
