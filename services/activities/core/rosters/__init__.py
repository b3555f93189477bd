"""Rosters (花名册): search, export, saved views and the log of who read them.

``sign_ups`` defines a roster's rows, their queries, who may read them and the log of who did.
The *rota* (值班表) of a weekly series shows its sign-ups as a table, with a row for each person and
a column for each shift.
"""
