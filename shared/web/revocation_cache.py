"""Check access tokens against a cached list of revocations."""

import time

from pymongo.errors import PyMongoError

from shared.security.auth import Identity
from shared.storage import revocations
from shared.storage.mongo import Db
from shared.time.clock import Clock

RELOAD_SECONDS = 2.0


class RevocationCache:
    """An in-memory cache of revocations, reloaded every two seconds instead of per request."""

    def __init__(self, database: Db, clock: Clock) -> None:
        self._database = database
        self._clock = clock
        self._revoked: dict[str, revocations.Revocation] = {}
        self._checked_at = float("-inf")

    def is_revoked(self, identity: Identity, command: str = "") -> bool:
        """Return whether the token is revoked. A retry of the revoking ``command`` is exempt."""
        if time.monotonic() - self._checked_at >= RELOAD_SECONDS:
            self.reload()
        commands = set()
        for subject_id in (identity.volunteer_id, identity.session_id, revocations.EVERYBODY):
            revocation = self._revoked.get(subject_id)
            if revocation and identity.since < revocation.before:
                commands.add(revocation.command)
        is_retry = bool(command) and commands == {command}
        return bool(commands) and not is_retry

    def reload(self) -> None:
        """Reload the revocations. On a database error, keep the cached ones."""
        self._checked_at = time.monotonic()
        try:
            self._revoked = revocations.load_active(self._database, self._clock())
        except PyMongoError:
            return
