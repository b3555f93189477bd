"""Office pages for templates and hand-overs."""
