"""Rules and record types for offline roll call. No I/O."""
