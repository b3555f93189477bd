"""The hours ledger: immutable double-entry records of whole minutes, and the balances they sum to.

An *attendance* is one check-in to check-out. A *time claim* is its time, submitted for crediting.
A *journal* is one ledger entry: a credit of minutes or its reversal. A *posting* is the credit or
reversal that one attendance needs; an *allocation* is all the postings for one volunteer.

A *block* is a hashed batch of journals written together, linked to the previous block to form a
tamper-evident *chain*, whose *head* is its last block. A *volume* is the UTC month of the check-in
(202605), by which the ledger is indexed. A *long day* exceeds a volunteer's daily limit.
"""
