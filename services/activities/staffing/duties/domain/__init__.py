"""The rules of duties."""
