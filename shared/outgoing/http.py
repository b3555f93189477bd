"""The HTTP client, as a ``requests`` session or a ``urllib3`` pool. Importing it takes 5 MB.

The subclasses below make both libraries choose their proxy with ``proxy_for`` and verify
certificates with ``tls_context``, in place of their own handling of the environment.
"""

import socket
from http import HTTPStatus
from typing import Any

import requests
import urllib3
from requests.adapters import HTTPAdapter
from urllib3.connection import HTTPConnection, HTTPSConnection

from shared.outgoing import sockets
from shared.outgoing.authorities import tls_context
from shared.outgoing.faults import ProxyPasswordWrong
from shared.outgoing.settings import Proxy, proxy_for

_DEFAULT_SECONDS = 60.0


def session() -> requests.Session:
    """Return a session for other hosts. ``faults.find_fault`` explains its errors."""
    client = local_session()
    for prefix in ("http://", "https://"):
        client.mount(prefix, _Adapter())
    return client


def local_session() -> requests.Session:
    """Return a session for the installation's own servers, which never uses a proxy."""
    client = requests.Session()
    client.trust_env = False
    return client


def pool_manager(**options: Any) -> urllib3.PoolManager:
    """Return a pool for a library that takes one. ``options`` are those of ``PoolManager``."""
    manager = urllib3.PoolManager(**options)
    manager.pool_classes_by_scheme = {"http": _PlainPool, "https": _SecurePool}
    return manager


class _PlainConnection(HTTPConnection):
    """Has the proxy forward each request, as few proxies allow a tunnel to port 80."""

    @property
    def _forwarder(self) -> Proxy | None:
        return proxy_for(self.host, self.port, is_plain_http=True)

    def _new_conn(self) -> socket.socket:
        proxy = self._forwarder
        return sockets.connect_to_proxy(proxy, _seconds(self)) if proxy else super()._new_conn()

    def putrequest(self, method: str, url: str, *args: Any, **options: Any) -> None:
        if proxy := self._forwarder:
            url = f"http://{sockets.host_and_port(self.host, self.port).removesuffix(':80')}{url}"
        super().putrequest(method, url, *args, **options)
        if proxy and proxy.authorization:
            self.putheader("Proxy-Authorization", proxy.authorization)

    def getresponse(self) -> urllib3.HTTPResponse:  # type: ignore[override]
        response = super().getresponse()
        if response.status == HTTPStatus.PROXY_AUTHENTICATION_REQUIRED:
            response.close()
            raise ProxyPasswordWrong("HTTP_PROXY")
        return response


class _SecureConnection(HTTPSConnection):
    def _new_conn(self) -> socket.socket:
        if proxy := proxy_for(self.host, self.port):
            return sockets.connect(self.host, self.port, _seconds(self), proxy)
        return super()._new_conn()

    def connect(self) -> None:
        # Keep any certificates that the caller configured, as for a trace collector.
        if not (self.ca_certs or self.ca_cert_dir or self.cert_file):
            self.ssl_context = tls_context()
        super().connect()


class _PlainPool(urllib3.HTTPConnectionPool):
    ConnectionCls = _PlainConnection


class _SecurePool(urllib3.HTTPSConnectionPool):
    ConnectionCls = _SecureConnection


class _Adapter(HTTPAdapter):
    def init_poolmanager(self, *_: Any, **__: Any) -> None:
        self.poolmanager = pool_manager()

    def cert_verify(self, *_: Any, **__: Any) -> None:
        """Leave the authorities to the connection; ``requests`` would name only the public ones."""


def _seconds(connection: HTTPConnection) -> float:
    return connection.timeout if isinstance(connection.timeout, int | float) else _DEFAULT_SECONDS
