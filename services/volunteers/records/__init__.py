"""The stored volunteer, organisation and team records, and what all features need to use them.

A *path* lists the organisation ids from the root of the tree downwards, as "/id/id/".
"""
