"""Credit hours from the other services' events: attendances, home visits and voided activities.

The ledger package defines stints, journals and postings.
"""
