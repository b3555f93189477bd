"""Rules and record types for publishing activities. No I/O."""
