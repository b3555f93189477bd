"""Rules for the two ledgers: service hours, and the time credits (currency) they earn."""
