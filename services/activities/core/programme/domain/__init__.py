"""Rules and record types for stored activities. No I/O."""
