"""Access to a volunteer's hours, the log of those reads, and rate limits.

Article 17 of order 67 protects the records.
"""
