"""Grant and revoke roles, and audit how their holders use them."""
