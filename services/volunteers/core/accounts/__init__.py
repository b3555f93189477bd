"""Signing in: passwords, sessions, two-step verification and password recovery.

A *provisional* account is one whose password was set with a code that someone else could have used.
Its roles are inactive until a coordinator confirms the owner's identity.

A *limited* session began without the password, through WeChat or an SMS code. It has no roles,
reads no confidential case and cannot change how the account is signed in to. To download its data
or close it, it needs a fresh code.

A *dormant* account has not been signed in to for so long that its phone may have a new owner.

A *login* is a phone number or a volunteer number. A *sign-in code* is issued by a coordinator, an
*own code* is sent by SMS or email, and a *one-time code* comes from an authenticator app.

shared/baseline.py describes the optional security baseline for staff, and
shared/security/generations.py the generation that revokes an account's links and codes.
"""
