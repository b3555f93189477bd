"""The service's case types, and periodic work across them."""
