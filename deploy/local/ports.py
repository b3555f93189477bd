"""Find and reserve free loopback ports."""

import errno
import random
import socket
from collections.abc import Iterable
from contextlib import suppress

import psutil

# Below the kernel's ephemeral range, so that no outgoing connection takes a port before the server
# binds it.
_LOWEST = 20_000
_HIGHEST = 32_000

# A server binds its port seconds after it is chosen, so an abstract socket reserves it. Like ports,
# these are unique per network namespace, and they vanish with this process.
_reservations: dict[int, socket.socket] = {}


class PortTaken(RuntimeError):
    """Raised when a required port is in use."""

    def __init__(self, port: int) -> None:
        super().__init__(f"port {port} is in use by another program: set HTTP_PORT to a free port")


def is_free(port: int) -> bool:
    with socket.socket() as probe:
        probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        try:
            probe.bind(("127.0.0.1", port))
        except OSError:
            return False
    return True


def require_free(port: int, address: str, advice: str) -> None:
    """Raise OSError with one line unless a server could listen on ``port`` of ``address``.

    An empty ``address`` means every address.
    """
    with socket.socket(socket.AF_INET6 if ":" in address else socket.AF_INET) as probe:
        probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        try:
            probe.bind((address, port))
        except OSError as error:
            if error.errno == errno.EADDRINUSE:
                raise OSError(f"port {port} is in use by {_holder(port)}: {advice}") from None
            raise OSError(f"cannot listen on port {port}: {error.strerror}") from None


def _holder(port: int) -> str:
    for connection in psutil.net_connections("tcp"):
        is_listening = connection.status == psutil.CONN_LISTEN
        if is_listening and connection.laddr and connection.laddr.port == port and connection.pid:
            with suppress(psutil.Error):
                return f"{psutil.Process(connection.pid).name()} (process {connection.pid})"
    return "another program"


def free_port(*, preferred_port: int | None = None) -> int:
    """Reserve a free port until ``release``, trying ``preferred_port`` first."""
    candidates = [preferred_port] if preferred_port else []
    for port in [*candidates, *random.sample(range(_LOWEST, _HIGHEST), 2_000)]:
        if port not in _reservations and is_free(port) and _reserve(port):
            return port
    raise OSError(f"no free port between {_LOWEST} and {_HIGHEST}")


def release(ports: Iterable[int]) -> None:
    """Release the reservations of these ports."""
    for port in ports:
        if reservation := _reservations.pop(port, None):
            reservation.close()


def accepts(port: int, address: str = "127.0.0.1") -> bool:
    """Check whether a server on this machine accepts connections on ``port``."""
    try:
        with socket.create_connection((address, port), timeout=1):
            return True
    except OSError:
        return False


def _reserve(port: int) -> bool:
    claim = socket.socket(socket.AF_UNIX)
    try:
        claim.bind(f"\0kindhours-port-{port}")
    except OSError:
        claim.close()
        return False
    _reservations[port] = claim
    return True
