"""The MongoDB client of services and commands, whose guarantees no URI option can weaken."""

import re
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from pymongo import MongoClient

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


def _drop_ignored_options(uri: str) -> str:
    """Remove options from the URI, because a keyword argument can replace one but not unset it.

    >>> _drop_ignored_options("mongodb://a,b/?readPreference=nearest&tls=true&W=1")
    'mongodb://a,b/?tls=true'
    """
    address, _, query = uri.partition("?")
    options = re.split("[&;]", query)
    kept = "&".join(option for option in options if not _IGNORED_OPTION.fullmatch(option))
    return f"{address}?{kept}" if kept else address
