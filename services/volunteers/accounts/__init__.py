"""Signing in: passwords, sessions, two-step verification and password recovery.

A *provisional* account is one whose password was set with a code that someone else could have used.
Its roles are inactive until a coordinator confirms the owner's identity.
"""
