"""Read models of back-entries, their batches and correction requests."""
