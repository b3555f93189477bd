"""Use cases for issuing, verifying and revoking certificates."""
