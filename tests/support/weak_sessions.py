"""Sessions that open no powers, and the problem with which each is refused."""

from shared.security.auth import Identity
from shared.security.tokens import sign

WEAK_SESSIONS = {
    "password-sign-in-needed": {"limited": True, "proof": "phone"},
    "confirmation-needed": {"proof": "phone"},
}


def session_headers(volunteer_id, token_keys, clock, **session):
    """Return the request headers of a session without roles, such as one of ``WEAK_SESSIONS``."""
    token = sign(Identity(volunteer_id, "1", **session), token_keys[0], at=clock.now, minutes=15)
    return {"Authorization": f"Bearer {token}"}
