"""Reject requests with 503 while the database format does not match this release."""

import time
from collections.abc import Callable

from flask import request
from pymongo.errors import PyMongoError

from shared.observability.logs import logger
from shared.refusal import NotYet
from shared.storage.format import Format, find_incompatibility
from shared.storage.mongo import Db

CHECK_SECONDS = 3.0
_EXEMPT_ENDPOINTS = {"health._healthz", "health._metrics", "assets.common", "assets.particular"}


class Upgrading(NotYet):
    """Raised while the database is being migrated or restored, or has another format."""

    zh = "系统正在升级，请稍后再试。您的数据不受影响。"
    en = "The system is being upgraded. Please try again shortly. Your data is safe."


class FormatGuard:
    """A request guard that checks the database format, once a required format has been set."""

    def __init__(self, database: Db) -> None:
        self.wanted: Format | None = None
        self.before_opening: Callable[[], None] | None = None
        """Work on the data that must succeed once before a request is served."""
        self._database = database
        self._fault: str | None = None
        self._checked_at = float("-inf")

    def is_blocked(self) -> bool:
        """Return whether requests must be rejected.

        The format is checked every three seconds, and on each request while it is incompatible. On
        a database error the request is let through and reports the error itself, unless
        ``before_opening`` is still to be done.
        """
        is_due = time.monotonic() - self._checked_at > CHECK_SECONDS
        if self.wanted and (is_due or self._fault or self.before_opening):
            self._checked_at = time.monotonic()
            try:
                reason = find_incompatibility(self._database, self.wanted)
                if not reason and (work := self.before_opening):
                    work()
                    self.before_opening = None
            except PyMongoError:
                if self.before_opening:
                    raise
                return False
            if reason and reason != self._fault:
                logger().error("shut: other data", reason=reason)
            self._fault = reason
        return self._fault is not None

    def check(self) -> None:
        """Raise Upgrading if the format is incompatible. Runs before each request."""
        if request.endpoint not in _EXEMPT_ENDPOINTS and self.is_blocked():
            raise Upgrading
