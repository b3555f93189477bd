"""The confirmation that states what an action will cancel, change or restore.

An action takes a ``Consent`` and checks it once it knows its own effects. A preview runs the same
action and stops it at that point, so the two cannot disagree.
"""
