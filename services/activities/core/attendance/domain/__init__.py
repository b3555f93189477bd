"""Rules and record types for attendance. No I/O."""
