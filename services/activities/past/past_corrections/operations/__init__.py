"""Propose, save and undo a correction."""
