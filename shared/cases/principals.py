"""The principals on whose behalf cases are read and written."""

from dataclasses import dataclass

from shared.security.auth import Identity


@dataclass(frozen=True, slots=True)
class Anonymous:
    """A member of the public. A policy can match ``credential``, such as the hash of a receipt."""

    credential: str = ""


@dataclass(frozen=True, slots=True)
class System:
    """The service itself, which no policy restricts. Masking and locks still apply."""


ANONYMOUS = Anonymous()
SYSTEM = System()
Principal = Identity | Anonymous | System


def actor_id(principal: Principal) -> str:
    """Return the volunteer id, "public" or "system", as stored under ``by``."""
    if isinstance(principal, Identity):
        return principal.volunteer_id
    return "system" if isinstance(principal, System) else "public"
