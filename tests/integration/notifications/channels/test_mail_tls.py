"""STARTTLS, authentication, and the diagnosis of connection errors."""

import socket
import ssl
from datetime import UTC, datetime, timedelta
from ipaddress import ip_address
from pathlib import Path

import pytest
from aiosmtpd.controller import Controller
from aiosmtpd.smtp import AuthResult, LoginPassword
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec

from services.notifications.channels.domain.configuration import (
    CertificateUnknown,
    HostUnknown,
    NoAnswer,
    PasswordWrong,
    PortClosed,
    WrongSecurity,
)
from services.notifications.channels.senders import ServerDown
from services.notifications.channels.senders.mail import SmtpSender
from services.notifications.settings import Mail
from tests.integration.notifications.channels.mail_tls_helpers import EMAIL_MESSAGE
from tests.integration.notifications.conftest import SmtpServer, free_port


@pytest.fixture
def certificate(tmp_path: Path) -> tuple[Path, Path]:
    """Paths of a self-signed certificate for 127.0.0.1 and of its key."""
    key = ec.generate_private_key(ec.SECP256R1())
    name = x509.Name([x509.NameAttribute(x509.NameOID.COMMON_NAME, "127.0.0.1")])
    names = x509.SubjectAlternativeName([x509.IPAddress(ip_address("127.0.0.1"))])
    now = datetime.now(UTC)
    signed = (
        x509.CertificateBuilder()
        .subject_name(name)
        .issuer_name(name)
        .public_key(key.public_key())
        .serial_number(x509.random_serial_number())
        .not_valid_before(now - timedelta(days=1))
        .not_valid_after(now + timedelta(days=1))
        .add_extension(names, critical=False)
        .sign(key, hashes.SHA256())
    )
    paths = tmp_path / "certificate.pem", tmp_path / "key.pem"
    paths[0].write_bytes(signed.public_bytes(serialization.Encoding.PEM))
    paths[1].write_bytes(
        key.private_bytes(
            serialization.Encoding.PEM,
            serialization.PrivateFormat.PKCS8,
            serialization.NoEncryption(),
        )
    )
    return paths


def connect(mail: Mail) -> None:
    with SmtpSender(mail).connect():
        pass


def test_email_is_sent_only_with_a_trusted_certificate_and_the_right_password(
    certificate: tuple[Path, Path], monkeypatch: pytest.MonkeyPatch
) -> None:
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(*certificate)
    server = SmtpServer(free_port())

    def authenticate(*arguments: object) -> AuthResult:
        credentials = arguments[-1]
        good = isinstance(credentials, LoginPassword) and credentials.password == b"secret"
        return AuthResult(success=good, handled=good)

    controller = Controller(
        server,
        hostname="127.0.0.1",
        port=server.port,
        tls_context=context,
        require_starttls=True,
        authenticator=authenticate,
        auth_required=True,
    )
    controller.start()
    try:
        correct = Mail("127.0.0.1", server.port, "h@example.org", "kind", "secret", "starttls", 5.0)
        wrong_password = Mail(
            "127.0.0.1", server.port, "h@example.org", "kind", "guess", "starttls", 5.0
        )
        with pytest.raises(ServerDown, match="CERTIFICATE_VERIFY_FAILED") as down:
            connect(correct)
        assert down.value.user_error is CertificateUnknown
        monkeypatch.setenv("SSL_CERT_FILE", str(certificate[0]))
        with pytest.raises(ServerDown, match="535") as down:
            connect(wrong_password)
        assert down.value.user_error is PasswordWrong
        with SmtpSender(correct).connect() as connection:
            connection.send(EMAIL_MESSAGE)
    finally:
        controller.stop()
    assert [email["Subject"] for email in server.received] == ["题"]


def test_each_connection_error_gets_its_own_diagnosis(
    smtp_server: SmtpServer, monkeypatch: pytest.MonkeyPatch
) -> None:
    def diagnose(security: str = "none", **overrides: str) -> type[Exception]:
        arguments = {"host": "127.0.0.1", "sender": "h@example.org", "user": "", "password": ""}
        mail = Mail(
            **{**arguments, **overrides},
            port=smtp_server.port,
            security=security,
            timeout_seconds=1,
        )
        with pytest.raises(ServerDown) as down:
            connect(mail)
        return down.value.user_error

    assert diagnose() is PortClosed
    smtp_server.open()
    assert diagnose("starttls") is WrongSecurity
    assert diagnose("tls") is WrongSecurity
    assert diagnose(user="h", password="guess") is WrongSecurity, (
        "the server offers no AUTH without TLS"
    )
    smtp_server.close()
    with socket.create_server(("127.0.0.1", smtp_server.port)):
        assert diagnose() is NoAnswer

    def unknown(*_: object, **__: object) -> None:
        raise socket.gaierror(-2, "Name or service not known")

    monkeypatch.setattr(socket, "getaddrinfo", unknown)  # avoid a real DNS query
    assert diagnose(host="mail.example.org") is HostUnknown
