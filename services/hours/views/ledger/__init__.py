"""Read models of time-credit wallets: balances, statements and recipients."""
