"""API keys, with which other programs call the API without a person's password.

shared/security/api_keys.py lists the permissions. A key is *void*, and is then revoked by a job,
once its creator could no longer create it.
"""
