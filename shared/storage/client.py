"""The MongoDB client of services and commands, whose guarantees no URI option can weaken."""

import re
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import partial
from typing import Any, TypeVar

from pymongo import MongoClient
from pymongo.errors import OperationFailure, ServerSelectionTimeoutError

from shared.storage import primary_wait
from shared.storage.faults import is_still_starting
from shared.storage.transactions import RETRY_TIMEOUT_SECONDS

Result = TypeVar("Result")

_RETRY_PAUSE_SECONDS = 0.1
# Other options, such as those for TLS, authentication and the pool's size, are the operator's.
_IGNORED_OPTION = re.compile(
    r"""
      (readPreference | readPreferenceTags | maxStalenessSeconds | readConcernLevel) = .*
    | (w | wTimeoutMS | fsync) = .* | journal = false
    | (retryReads | retryWrites | maxAdaptiveRetries) = .*
    | (timeoutMS | socketTimeoutMS) = .*  # would cut a backup short, or let a request hang
    | (tz_aware | datetime_conversion | unicode_decode_error_handler | uuidRepresentation) = .*
    """,
    re.IGNORECASE | re.VERBOSE,
)


class PrimaryClient(MongoClient[dict[str, Any]]):
    """A client that reads only from the primary, and whose writes wait for a majority."""

    def __init__(self, uri: str, **options: Any) -> None:
        super().__init__(_drop_ignored_options(uri), w="majority", **options)

    @contextmanager
    def _conn_from_server(  # type: ignore[override]
        self, read_preference: Any, server: Any, session: Any
    ) -> Iterator[tuple[Any, Any]]:
        """Keep the read preference, which PyMongo relaxes for ``directConnection=true``.

        That option stays, because a tunnel needs it. If it leads to a secondary, reads fail.
        """
        with super()._conn_from_server(read_preference, server, session) as (connection, _):
            yield connection, read_preference

    def _select_server(
        self, server_selector: Any, session: Any, *arguments: Any, **options: Any
    ) -> Any:
        """Fail at once if this request has already waited for a primary, and there is still none.

        A transaction waits again, so that a write can outlast a cluster's election.
        """
        failure = primary_wait.get_failure()
        is_transaction = session is not None and session.in_transaction
        if failure and not is_transaction and not self.topology_description.has_writable_server():
            raise ServerSelectionTimeoutError(failure)
        try:
            return super()._select_server(server_selector, session, *arguments, **options)
        except ServerSelectionTimeoutError as error:
            primary_wait.note_timeout(error)
            raise

    def _retry_internal(
        self, func: Callable[..., Result], session: Any, bulk: Any, *arguments: Any, **options: Any
    ) -> Result:
        """Let each of PyMongo's attempts at an operation wait for a server that is still starting.

        Repeating the whole operation instead would give a write a new transaction number. If the
        server had applied it before the restart, it would then apply it twice.
        """
        attempt = partial(_send_once_started, func, bulk)
        return super()._retry_internal(attempt, session, bulk, *arguments, **options)


def _send_once_started(send: Callable[..., Result], bulk: Any, *arguments: Any) -> Result:
    """Call ``send``, and repeat it for a limited time while the server is still starting."""
    deadline = time.monotonic() + RETRY_TIMEOUT_SECONDS
    while True:
        try:
            return send(*arguments)
        except OperationFailure as error:
            if not is_still_starting(error) or time.monotonic() >= deadline:
                raise
        if bulk is not None:
            bulk.retrying = True  # or it would skip its next group of writes
        time.sleep(_RETRY_PAUSE_SECONDS)


def _drop_ignored_options(uri: str) -> str:
    """Remove options from the URI, because a keyword argument can replace one but not unset it.

    >>> _drop_ignored_options("mongodb://a,b/?readPreference=nearest&tls=true&W=1")
    'mongodb://a,b/?tls=true'
    """
    address, _, query = uri.partition("?")
    options = re.split("[&;]", query)
    kept = "&".join(option for option in options if not _IGNORED_OPTION.fullmatch(option))
    return f"{address}?{kept}" if kept else address
