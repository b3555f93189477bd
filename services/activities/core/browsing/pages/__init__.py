"""The public pages, and a volunteer's own shifts."""
