"""Volunteers' records: identity, roles, status and qualifications, and who has read them.

*Order 67* is the Ministry of Civil Affairs regulation on volunteer service records.
"""
