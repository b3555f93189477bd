"""Time-credit journals, their effect on wallets, and their descriptions."""
