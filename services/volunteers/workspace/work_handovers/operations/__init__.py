"""Send, answer and complete hand-overs."""
