"""Attendance: check-in, check-out, roll call, walk-ins, no-shows and corrections.

A volunteer sends a ``PresenceClaim``, a code or location that shows that she is on site, and
verifying it gives a ``Proof``. In a *roll call*, an organiser checks volunteers in or out.
A *walk-in* arrives without an accepted sign-up: an organiser adds her, or she *joins at the door*
with the shift's code. Attendance is stored on the sign-up, as intervals.

A *scan* of a code has one or more *readings*, such as arriving or leaving, and each reading has the
*moves* (writes) that it needs. Until she chooses one, the default is recorded as *presumed*.
"""
