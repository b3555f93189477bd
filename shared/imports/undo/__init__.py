"""Undo an import: remove what it added and restore what it changed, except what is in use.

An importer notes its writes in a ``ChangeLog`` (shared/imports/store/changes.py), and names one
``Reverser`` for each kind of change. ``requests`` starts a preview or an undo, and ``steps``
carries both out in the same way. ``uses`` asks the other services whether they use a record.
"""
