"""Removes an erased volunteer's name from summaries, captions, messages, bulletins and news."""
