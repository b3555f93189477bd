"""Let an office of one pass a two-person safeguard, and log that it did.

A *safeguard* bars somebody from deciding, because the matter is their own or they took an earlier
step in it. If nobody else could decide, the check returns a *waiver* instead of the refusal. Pages
need only that check. The operation then uses the waiver, which logs a *sole decision*:

    if rule["by"] == by.volunteer_id:
        waiver = waive(SamePersonTwice(), by, path, context, for_others=True)
    ...
    decision |= decide_alone(waiver, "rule_change", rule["_id"], session)

Without ``for_others`` the decision benefits the decider, and needs the request's ``alone_reason``.
If there is none, the safeguard's refusal is raised, and a page asks for the reason.
"""
