"""Read models of duties."""
