"""Detection and review of suspicious hours (possible fraud).

An *anomaly* is a suspicious pattern that a detector reports. A *finding* is a stored anomaly that a
coordinator must review. A *line* is one credited attendance (a ``CreditRow``).
"""
