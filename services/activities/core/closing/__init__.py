"""End and close (结项) an activity, and keep its archive.

In an *ending*, staff end shifts by hand, which checks out everybody who is still checked in.
An activity's *archive* is its summary, results, photos, attendance totals and messages.
"""
