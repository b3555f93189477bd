"""Check that the caller may configure the channels, for the pages and the API."""

from shared.security.auth import OutOfScope, is_root_administrator
from shared.web import current


def require_root_administrator() -> None:
    if not is_root_administrator(current()):
        raise OutOfScope
