"""Service agreements: an organiser writes one, and those signed up accept each new version.

The rule that a sign-up needs an acceptance is in ``sign_ups.domain.agreements``.
"""
