"""Let a person who was imported or entered by staff take over her record when she registers.

A *record* is a profile that staff created and that has no password. A *claim* links it to a
*claimant*, and is proved by a code sent to the record's phone or accepted by a coordinator.

- A claimant with the record's ID document cannot have a second profile. Her password waits in the
  claim, and is set on the record as a sign-in code would set it.
- Any other claimant registers an account as usual, and the record is merged into it.

An account and a record that clearly belong together are a *pair*. The day's list shows it, so that
the staff of a shift can *check* it with her in person.

Until then, no response to a claimant depends on whether there is a record to claim.
"""
