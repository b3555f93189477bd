"""Keep generated requests from reaching any address but the test's own servers."""

import socket
from contextlib import contextmanager

import pytest


@contextmanager
def only_reaching(servers):
    """Make every other address unknown and unreachable, as generated requests may name any."""
    look_up, connect = socket.getaddrinfo, socket.socket.connect
    allowed = {row[4][:2] for host, port in servers for row in look_up(host, port)}

    def guarded_look_up(host, port, *arguments, **options):
        if (host, port) not in servers:
            raise socket.gaierror(socket.EAI_NONAME, "not one of the test's servers")
        return look_up(host, port, *arguments, **options)

    def guarded_connect(self, address):
        if address[:2] not in allowed:
            raise ConnectionRefusedError("not one of the test's servers")
        return connect(self, address)

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(socket, "getaddrinfo", guarded_look_up)
        patch.setattr(socket.socket, "connect", guarded_connect)
        yield
