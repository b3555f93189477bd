"""View and correct a profile, as its owner or as a coordinator."""
