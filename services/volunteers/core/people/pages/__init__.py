"""Labels and look-ups that the pages about volunteers share."""
