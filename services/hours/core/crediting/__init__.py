"""Credit hours from the other services' events: attendances and home visits.

The ledger package defines stints, journals and postings.
"""
