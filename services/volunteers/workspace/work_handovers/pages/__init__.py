"""The office's page of a hand-over, and the successor's."""
