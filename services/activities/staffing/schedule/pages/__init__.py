"""The schedule's pages: day, week and month, a shift's panel, and the duty sheet."""
