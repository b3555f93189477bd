"""The schedule (排班): shifts by day, week and month, with how many people each has and needs.

A role *needs* its minimum or, without one, all its places; a course's seats need only their
minimum. Accepted people *fill* that need, role by role. A shift is *short* while people are
missing, from the opening of sign-up until it starts.
"""
