"""Tasks that come from cases. A confidential one is named only by its type and number."""
