"""Logic behind the operator commands that is too small for a package of its own."""
