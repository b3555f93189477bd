"""Bulletins (简报): the news of one or several activities, written from their records."""
