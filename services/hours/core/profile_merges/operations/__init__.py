"""Move a merged profile's data, and report the hours that she turns out to have approved."""
