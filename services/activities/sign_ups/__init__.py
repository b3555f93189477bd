"""Sign-ups: the form, eligibility, waitlists, series, decisions, moves, cancellations, reminders.

A *row* is a stored sign-up. A *live* sign-up is accepted, waitlisted or pending. A volunteer's
*busy times* are the periods of their accepted shifts, stored to detect clashes. An *interval* is
one check-in with its check-out, stored on the sign-up. ``place_id`` is the id of a role's counter.
"""
