"""Removes an erased volunteer's name from summaries, captions, bulletins and news."""
