"""The schedule (排班): shifts by day, week and month, with how many people each has and needs.

A shift is *short* while it has fewer people than its roles need (programme/domain/staffing.py),
from the opening of sign-up until it starts. The *board* shows one *card* per shift.
"""
