"""Time credits (时间币): spendable minutes earned by volunteering, in a ledger of their own.

They are held in *wallets*, and can be donated, transferred, spent on rewards, frozen or left to
expire. Stored keys, routes, schemas and events call time credits ``currency`` and a wallet a
``purse``.
"""
