"""Message templates by subject, and the code that fills them in."""
