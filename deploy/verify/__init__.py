"""Read-only consistency checks across all services. ``verifier`` lists the invariants.

A check yields one message for each fault. It streams both sides of a comparison in key order and
pairs them with ``readers.merge_join``, so its memory does not grow with the ledger.

checkpoint  how far the data is verified: a time for events, and the head of each hash chain
scope       the records to check: all, or those that have changed since the checkpoint
chain       the journals of one attendance or imported row, in order: "<id>-000", "-001" and so on.
            Credits and reversals alternate. The ledger's blocks form hash chains, a different thing
origin      the volunteer for whom a record was written, before any merge of profiles

``services.hours.core.ledger`` defines journals, volumes, blocks and heads.
"""
