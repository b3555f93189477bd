"""Issue, verify and revoke certificates."""
