"""Start and apply simulations, and recount hours for them in the background."""
