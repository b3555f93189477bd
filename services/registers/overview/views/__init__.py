"""Read the figures of the overview."""
