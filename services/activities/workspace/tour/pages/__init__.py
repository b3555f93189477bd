"""The tour's page, its buttons and its closing cards."""
