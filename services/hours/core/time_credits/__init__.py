"""Time credits (时间币): spendable minutes earned by volunteering, in a ledger of their own.

They are held in *wallets*, and can be donated, transferred, spent on rewards, frozen or left to
expire. A journal of this ledger moves them between wallets. A *minting* wallet issues an
organisation's credits, so its balance is negative, and a *pool* is its wallet for donations. A
*carry* is a journal that imports the balance of an earlier time bank.

Stored keys, routes, schemas and events call time credits ``currency`` and a wallet a ``purse``.
"""
