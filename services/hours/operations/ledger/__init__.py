"""Use cases for moving time credits and maintaining the ledgers."""
