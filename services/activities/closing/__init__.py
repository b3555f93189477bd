"""End and close (结项) an activity, and keep its archive.

An activity's *archive* is its summary, results, photos, attendance totals and messages.
"""
