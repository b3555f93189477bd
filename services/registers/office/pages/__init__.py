"""Start pages, and pages that span the case types."""
