"""Past shifts whose attendance nobody has confirmed; see shared/office/outstanding."""
