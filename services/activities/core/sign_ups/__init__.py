"""Sign-ups: the form, eligibility, waitlists, series, decisions, moves, cancellations, reminders.

A *row* is a stored sign-up; domain/records.py describes its fields. A *live* sign-up is accepted,
waitlisted or pending (stored as "applied"). A volunteer's *busy times* are the periods of her
accepted shifts, stored to detect clashes. An *interval* is one check-in with its check-out.
Her *responses* are her answers to the form and her emergency contact. A *family* is the sign-ups
for one shift that share a guardian. A *giver* has made an *offer* of her place to a stand-in.
"""
