"""API routes and schemas for wallets, their statements and freezes, donations and transfers.

Amounts are whole minutes. Donations and transfers are irreversible.
"""
