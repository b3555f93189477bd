"""The API of duties."""
