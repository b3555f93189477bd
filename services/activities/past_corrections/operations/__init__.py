"""Plan, save and undo a correction."""
