"""Options and form settings that the case types share."""
