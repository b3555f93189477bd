"""Attendance: check-in, check-out, roll call, walk-ins, no-shows and corrections.

A *presence claim* is a volunteer's evidence of being on site (a code or location); a *proof* is one
that has been verified. In a *roll call*, an organiser checks volunteers in or out on their behalf.
A *walk-in* arrives without an accepted sign-up: an organiser adds her, or she *joins at the door*
with the shift's code. A *back-entry* is attendance claimed after the event instead of by checking
in. Attendance is stored on the sign-up, as intervals.
"""
