"""Find duplicate volunteer records, merge them, and undo a merge."""
