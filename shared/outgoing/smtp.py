"""The SMTP client."""

import smtplib
import socket

from shared.outgoing import sockets
from shared.outgoing.authorities import tls_context
from shared.outgoing.settings import proxy_for


class Smtp(smtplib.SMTP):
    """A connection to a mail server, with TLS from its first byte if ``is_tls``."""

    def __init__(self, host: str, port: int, seconds: float, *, is_tls: bool) -> None:
        self._is_tls = is_tls
        usual_port = smtplib.SMTP_SSL_PORT if is_tls else smtplib.SMTP_PORT
        super().__init__(host, port or usual_port, timeout=seconds)

    def _get_socket(self, host: str, port: int, seconds: float) -> socket.socket:
        context = tls_context("smtp") if self._is_tls else None
        stream = sockets.connect(host, port, seconds, proxy_for(host, port))
        return context.wrap_socket(stream, server_hostname=host) if context else stream
