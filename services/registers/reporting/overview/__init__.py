"""The overview: the table of the work, newcomer retention, and the figures on Today and a team.

The *table of the work* has a row for each *unit*: the organisation's own records, and those under
each of its children. A *newcomer* is a volunteer whose first record anywhere is an attendance that
was not imported. A month's newcomers are its *cohort*. See also shared/office/overview.
"""
