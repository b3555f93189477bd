"""Structured logging: one JSON object per line, with the service name and request id."""

import io
import json
import logging
import sys
import traceback
from contextlib import suppress
from typing import Any, TextIO, cast

if "rich" not in sys.modules:  # saves 4 MB per process; coloured tracebacks are not used
    # None makes structlog's optional import of rich fail.
    sys.modules["rich"] = None  # type: ignore[assignment]
    import structlog

    del sys.modules["rich"]

import structlog

from shared.context import request_id

# An exception's message can quote user input, which in these services may be confidential.
_REDACTING_SERVICES = ("registers",)
_MAX_MESSAGE_LENGTH = 300
_ENCODER = json.JSONEncoder(ensure_ascii=False, default=repr)


def _with_request(_: Any, __: str, entry: structlog.typing.EventDict) -> structlog.typing.EventDict:
    if current_id := request_id.get():
        entry.setdefault("request_id", current_id)
    return entry


def _with_service(service: str) -> structlog.typing.Processor:
    """Return a processor that adds the service name. Green threads do not inherit context vars."""

    def add(_: Any, __: str, entry: structlog.typing.EventDict) -> structlog.typing.EventDict:
        entry["service"] = service
        return entry

    return add


def _redact_exceptions(
    _: Any, __: str, entry: structlog.typing.EventDict
) -> structlog.typing.EventDict:
    """Reduce each exception in the entry to its type and stack."""
    if info := entry.pop("exc_info", None):
        info = sys.exc_info() if info is True else info
        entry["exception"] = info[1] if isinstance(info, tuple) else info
    for name, value in entry.items():
        if isinstance(value, BaseException):
            stack = "".join(traceback.format_tb(value.__traceback__))
            entry[name] = f"{stack}{type(value).__qualname__}: [redacted]"
    return entry


def _shorten_exceptions(
    _: Any, __: str, entry: structlog.typing.EventDict
) -> structlog.typing.EventDict:
    """Reduce each exception that is a field's value to its type and the start of its message."""
    for name, value in entry.items():
        if isinstance(value, BaseException) and name != "exc_info":
            entry[name] = f"{type(value).__qualname__}: {str(value)[:_MAX_MESSAGE_LENGTH]}"
    return entry


def _render(_: Any, __: str, entry: structlog.typing.EventDict) -> str:
    """Encode an entry. structlog's renderer would build an encoder for each."""
    return _ENCODER.encode(entry)


class _Stderr(io.TextIOBase):
    """Standard error that drops a line if a full disk or a closed pipe refuses it."""

    def __init__(self) -> None:
        self._stream = sys.stderr

    def write(self, text: str) -> int:
        with suppress(OSError):
            self._stream.write(text)
            self._stream.flush()
        return len(text)


def configure(service: str) -> None:
    """Send application logs and library warnings to stderr as JSON. Call once per process."""
    shared: list[structlog.typing.Processor] = [
        _with_service(service),
        structlog.stdlib.add_log_level,
        structlog.processors.TimeStamper(fmt="iso", utc=True),
        _with_request,
        _redact_exceptions if service in _REDACTING_SERVICES else _shorten_exceptions,
    ]
    structlog.configure(
        processors=[
            *shared,
            structlog.processors.format_exc_info,
            _render,
        ],
        wrapper_class=structlog.make_filtering_bound_logger(logging.INFO),
        logger_factory=structlog.WriteLoggerFactory(cast("TextIO", _Stderr())),
        cache_logger_on_first_use=True,
    )
    handler = logging.StreamHandler(sys.stderr)
    handler.setFormatter(
        structlog.stdlib.ProcessorFormatter(
            foreign_pre_chain=shared,
            processor=_render,
        )
    )
    logging.basicConfig(handlers=[handler], level=logging.WARNING, force=True)
    # Batch retries are expected, and the consumer logs them itself.
    logging.getLogger("nameko.containers").setLevel(logging.ERROR)


def logger() -> Any:
    """Return the logger. Keyword arguments of its methods become log fields.

    Pass an unexpected exception itself, not its text, so that it can be redacted.
    """
    return structlog.get_logger()
