"""The office's start page (pending decisions, deadlines and charts) and its search."""
