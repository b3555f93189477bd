"""Read-only consistency checks across all services. ``verifier`` lists the invariants."""
