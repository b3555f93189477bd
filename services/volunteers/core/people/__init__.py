"""Volunteers' records: identity, roles, status and qualifications, and who has read them.

*Order 67* is the Ministry of Civil Affairs regulation on volunteer service records.

- A *grant* is one staff role in one organisation.
- A profile is *unclaimed* if staff entered or imported it, and its owner has set no password.
  A *claim* is her request to take it over; membership/claims decides it.
- A *walk-in* is someone whom an organiser entered on site.
- An *ability* is a skill or a qualification. A qualification is *attested* by a coordinator, or
  *earned* by passing a course.
- A *blind index* is a keyed hash of an ID number, by which the encrypted number is found.
- An *unconfirmed step*, such as a password reset, could have put an account into other hands. It
  restricts the account until a coordinator *vouches* for its owner in person; see
  domain/evidence.py.
"""
