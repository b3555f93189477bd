"""A volunteer's balance and ledger entries."""
