"""Credit attendances, hold those that must wait, and follow voided activities.

A check-out enters at ``holding.credit_or_hold``, which passes it to ``credit_attendance``.
"""
