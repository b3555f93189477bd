"""The records, wording and privacy rules of bulletins."""
