"""Statistics: count the records of all services, within the privacy rules.

Counting records:

- A *fact row* (``Line``) is one countable record, such as a session held or an attendance.
  domain/rows.py lists its keys.
- A *figure* is a count or sum over fact rows. A *linked id* narrows it to the activities of one
  plan item, project, venue or team.
- Three kinds of precomputed sums spare reading the rows: monthly *rollups*, the *held sums* of
  sessions and courses, and yearly *series* of hours, distinct volunteers and newcomers.
- A *path* lists organisation ids from the root downwards, as "/id/id/". A *unit* is an organisation
  or a team.

Indicators:

- An *indicator* is a named statistic, such as women screened. *Presets* are built in, and an office
  may define others. The *parts* of a ratio are its numerator and denominator.
- An *entry* is a value that somebody reported. Its *meaning* is an amount (30 trained in May), a
  running total (80 so far this year) or a *stock* (12 centres exist on that day). A *total* is an
  entry that includes the organisations below.
- A *reading* is an indicator's value for one organisation and period, from entries and records.

Privacy: a *desk* is the coordinators who handle an organisation's confidential cases. Everyone else
is an *outsider*, and gets only the totals of an *area* (a county or city), which are *frozen* after
each half-year. A value that could identify people is *suppressed*, and so is any that would reveal
it: see domain/small_numbers.py.
"""
