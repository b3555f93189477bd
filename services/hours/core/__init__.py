"""The ledger, its rules, and the crediting of hours."""
