"""Rules and record types for importing and exporting activities. No I/O."""
