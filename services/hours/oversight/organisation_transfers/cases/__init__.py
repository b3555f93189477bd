"""Transfers and mergers, which let one organisation certify hours recorded by another.

Both are case types (shared/cases), and share the collection "custody". Journals are unchanged and
still name the recording organisation.
"""
