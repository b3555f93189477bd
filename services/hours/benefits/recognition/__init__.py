"""Star ratings, honours, training records and evaluations.

The last three are a volunteer's *records* other than hours (order 67, articles 8 to 11).
"""
