"""Access for colleagues and for other programs."""
