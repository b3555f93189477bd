"""The overview's hours, volunteers and retention, and the figures on Today and a team's page.

A *newcomer* is a volunteer whose first record anywhere is an attendance that was not imported.
A month's newcomers are its *cohort*. See also shared/office/overview.
"""
