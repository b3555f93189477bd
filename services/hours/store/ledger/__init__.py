"""Storage for hash chains, daily seals, wallets and time-credit journals."""
