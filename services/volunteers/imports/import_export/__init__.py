"""Move in and out: import and export organisations, volunteers, teams and qualifications.

The check of a file builds new records with their ids, but leaves them *unsaved*, so that later rows
can refer to them. They are stored when the import is written. A row that can no longer be written
by then is reported as *outdated* and skipped. A profile's *holder* is the one that it was merged
into, or else itself.
"""
