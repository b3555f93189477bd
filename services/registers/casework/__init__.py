"""Confidential records: help requests, incidents and families in need."""
