"""The annual report of hours, and the export of records to the national system.

The export holds the five record types of order 67, article 4.
"""
