"""Post time credits: earnings, imported balances, expiry and gifts."""
