"""The guided tour: an activity starts, and a volunteer signs up, checks in and earns hours.

A visitor plays an example organiser and an example volunteer, in two frames (*screens*). A *visit*
is one browser's run through the tour.
"""
