"""The hours ledger: immutable double-entry records of whole minutes, and the balances they sum to.

- An *attendance* is one check-in to check-out. Its *host* is the organisation of the activity, and
  a *witness* is a member of staff who vouches for it (shared/witnesses.py).
- A *stint* (shared/hour_counting.py) is an attendance's time with the rules that apply to it.
- A *journal* is one ledger entry: a *credit* of minutes, or its reversal.
- A *posting* is the reversal, new credit or both that one attendance needs. An *allocation* is all
  the postings for one volunteer.
- A *block* is a hashed batch of journals written together. It is linked to the previous block to
  form a tamper-evident *chain*, whose *head* is its last block.
- A *volume* is the UTC month of the check-in (202605), by which the ledger is indexed.
- A *long day* exceeds a volunteer's daily limit.
"""
