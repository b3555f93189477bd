"""Apply eventlet's monkey patching, and keep name look-ups from stopping the other green threads.

The system's resolver cannot yield. Each look-up therefore runs in a native thread of its own while
its caller waits. There is no pool that slow look-ups could fill, and so none in which an alert
could wait for them. Every client library in use resolves names through these functions; passing
a name straight to ``socket.connect`` would bypass them.
"""

import codecs
import socket
import warnings
from collections.abc import Callable
from functools import wraps
from typing import ParamSpec, TypeVar

with warnings.catch_warnings():
    warnings.simplefilter("ignore", DeprecationWarning)
    warnings.filterwarnings("ignore", r"\s*Eventlet is deprecated")  # nameko needs it
    import eventlet
    from eventlet.green import socket as green_socket

Arguments = ParamSpec("Arguments")
Result = TypeVar("Result")

_LOOKUPS = ("getaddrinfo", "gethostbyaddr", "gethostbyname", "gethostbyname_ex", "getnameinfo")
_native_socket = eventlet.patcher.original("socket")
_native_thread = eventlet.patcher.original("_thread")


def patch() -> None:
    """Make the standard library cooperative. Call this once, before other modules are imported."""
    lookups = {name: _in_native_thread(getattr(socket, name)) for name in _LOOKUPS}
    for codec in ("idna", "punycode"):  # a native thread must not take the patched import locks
        codecs.lookup(codec)
    eventlet.monkey_patch()
    for name, lookup in lookups.items():
        setattr(socket, name, lookup)
        setattr(green_socket, name, lookup)  # its create_connection uses its own names


def _in_native_thread(function: Callable[Arguments, Result]) -> Callable[Arguments, Result]:
    @wraps(function)
    def call(*args: Arguments.args, **kwargs: Arguments.kwargs) -> Result:
        results: list[Result] = []
        errors: list[Exception] = []
        reader, writer = _native_socket.socketpair()

        def work() -> None:
            with writer:  # closing it wakes the caller
                try:
                    results.append(function(*args, **kwargs))
                except Exception as error:
                    errors.append(error)

        with green_socket.socket(reader) as finished:
            _native_thread.start_new_thread(work, ())
            finished.settimeout(None)
            finished.recv(1)
        if errors:
            raise errors.pop()
        return results[0]

    return call
