"""Check the certificate files that an office was given, or wait for one from ACME."""

import json
import time
from datetime import datetime
from pathlib import Path
from typing import NamedTuple

from cryptography import x509
from cryptography.exceptions import UnsupportedAlgorithm
from cryptography.hazmat.primitives import serialization

from deploy.install.errors import InstallError
from deploy.local.network import LOOPBACK, Https
from shared.outgoing import sockets

_PEM = serialization.Encoding.PEM
_ACME_SECONDS = 180


class KeyPair(NamedTuple):
    """A certificate chain, the site's own certificate first, and its key, in PEM format."""

    chain: bytes
    key: bytes


def read_certificates(file: Path) -> list[x509.Certificate]:
    try:
        return x509.load_pem_x509_certificates(file.read_bytes())
    except ValueError:
        raise InstallError(
            f"{file} holds no certificate in PEM format: ask for the files for Nginx"
        ) from None


def read_pair(certificate_file: Path, key_file: Path, host: str, now: datetime) -> KeyPair:
    """Read a certificate that is valid for ``host``, and its key. Raises InstallError."""
    chain = read_certificates(certificate_file)
    try:
        key = serialization.load_pem_private_key(key_file.read_bytes(), None)
    except TypeError:
        raise InstallError(
            f"{key_file} is protected by a password: remove it with `openssl pkey`"
        ) from None
    except (ValueError, UnsupportedAlgorithm):
        raise InstallError(f"{key_file} holds no RSA or ECDSA private key in PEM format") from None
    own = next((entry for entry in chain if entry.public_key() == key.public_key()), None)
    if own is None:
        raise InstallError(f"{key_file} is not the key of the certificate in {certificate_file}")
    subject = f"the certificate in {certificate_file}"
    if own.not_valid_after_utc < now:
        raise InstallError(f"{subject} expired on {own.not_valid_after_utc:%Y-%m-%d}")
    if own.not_valid_before_utc > now:
        raise InstallError(
            f"{subject} is not valid until {own.not_valid_before_utc:%Y-%m-%d}: check the clock"
        )
    names = _names(own)
    if not {host, f"*.{host.partition('.')[2]}"} & {*names}:
        raise InstallError(f"{subject} is for {', '.join(names) or 'no name'}, not for {host}")
    ordered = [own, *(entry for entry in chain if entry != own)]
    return KeyPair(
        b"".join(entry.public_bytes(_PEM) for entry in ordered),
        key.private_bytes(_PEM, serialization.PrivateFormat.PKCS8, serialization.NoEncryption()),
    )


def _names(certificate: x509.Certificate) -> list[str]:
    try:
        names = certificate.extensions.get_extension_for_class(x509.SubjectAlternativeName).value
    except x509.ExtensionNotFound:
        return []
    addresses = [str(address) for address in names.get_values_for_type(x509.IPAddress)]
    return [name.lower() for name in names.get_values_for_type(x509.DNSName)] + addresses


def wait_until_served(https: Https, log: Path, since: float) -> None:
    """Wait until Caddy has a certificate. Raises InstallError with its reason from ``log``."""
    deadline = time.monotonic() + _ACME_SECONDS
    while not _is_served(https):
        reason = _acme_error(log, since)
        if reason or time.monotonic() > deadline:
            raise InstallError(
                f"no certificate was issued for {https.host}: "
                f"{reason or f'no answer from {https.acme_directory}'}. Check that the domain "
                "points to this server and that the firewall admits ports 80 and 443"
            )
        time.sleep(0.5)


def _is_served(https: Https) -> bool:
    """Check that a certificate is served. This server need not trust its issuer."""
    try:
        with sockets.connect(https.address or LOOPBACK, https.port, 5, proxy=None) as stream:
            return bool(sockets.served_certificate(stream, https.host))
    except OSError:
        return False


def _acme_error(log: Path, since: float) -> str | None:
    for line in reversed(log.read_text(errors="replace").splitlines() if log.exists() else []):
        if "could not get certificate from issuer" in line and line.endswith("}"):
            entry = json.loads(line)
            return " ".join(entry["error"].split()) if entry["ts"] >= since else None
    return None
