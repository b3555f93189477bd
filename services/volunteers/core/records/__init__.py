"""The stored volunteer, organisation and team records, and what all features need to use them.

A *path* lists the organisation ids from the root of the tree downwards, as "/id/id/". It is a
prefix of every path below it.

A *merge* joins two profiles of one person: the *duplicate* is merged into the *survivor*. A
*merger* joins two organisations: the *successor* takes over the other's people and teams.
"""
