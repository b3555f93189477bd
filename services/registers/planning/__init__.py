"""Work plans and their targets."""
