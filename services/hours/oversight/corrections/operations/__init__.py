"""Submit and decide back-entries and correction requests, and manage their proofs."""
