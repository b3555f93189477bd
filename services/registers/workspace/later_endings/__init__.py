"""Repeat, in restored data, what closed or protected a record after the backup was made.

A restore compares each desk seat and confidential case with its state in a later backup, if there
is one, and looks there for new pauses of home visits.

It stores the differences before any service starts. Only the service has the keys and publishes the
events, so it carries them out: in a job, and before it serves its first request.
"""
