"""Stand-ins: a volunteer offers her place, and somebody else takes it.

The offer is stored on the sign-up, whose rules for it are in ``sign_ups.domain.stand_ins``.
"""
