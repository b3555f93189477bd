"""Rules and record types for sign-ups. No I/O."""
