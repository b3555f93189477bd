"""Merge two volunteer records, undo a merge, or record that they are different people.

Each is one transaction that writes both records, so concurrent merges conflict and the later one is
checked again. The other services follow the published states (shared/replicas/merges.py).
"""
