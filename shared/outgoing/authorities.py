"""The certificate authorities to trust: the public ones, the system's and SSL_CERT_FILE."""

import os
import ssl
from functools import lru_cache
from pathlib import Path
from typing import Literal

import certifi

from shared.outgoing.faults import BadSetting

SYSTEM_FILES = (
    Path("/etc/ssl/certs/ca-certificates.crt"),  # Debian, Ubuntu
    Path("/etc/pki/tls/certs/ca-bundle.crt"),  # Red Hat, openEuler, Kylin
    Path("/etc/ssl/ca-bundle.pem"),  # SUSE
)
"""A release's Python comes from conda-forge, and would not look at these."""
_EXPECTED = "a PEM file of certificates that Kindhours can read"


def trusted_files(own: str) -> list[Path]:
    """List the files of authorities, given the value of SSL_CERT_FILE."""
    system = [file for file in SYSTEM_FILES if os.access(file, os.R_OK) and file.stat().st_size]
    return [*dict.fromkeys([Path(certifi.where()), *system[:1], *([Path(own)] if own else [])])]


def tls_context(protocol: Literal["http", "smtp"] = "http") -> ssl.SSLContext:
    """Return the shared context, which follows changes to the files. Raises BadSetting.

    Each protocol has its own, because urllib3 makes a context announce HTTP.
    """
    files = trusted_files(os.environ.get("SSL_CERT_FILE", ""))
    try:
        return _load(protocol, tuple((file, file.stat().st_mtime_ns) for file in files))
    except OSError:
        raise BadSetting("SSL_CERT_FILE", _EXPECTED) from None


def require_readable(own: str) -> None:
    """Check the value of SSL_CERT_FILE. Raises BadSetting."""
    try:
        ssl.create_default_context(cafile=own)
    except OSError:
        raise BadSetting("SSL_CERT_FILE", _EXPECTED) from None


@lru_cache(maxsize=2)
def _load(_protocol: str, versions: tuple[tuple[Path, int], ...]) -> ssl.SSLContext:
    first, *others = (file for file, _ in versions)
    context = ssl.create_default_context(cafile=first, capath=ssl.get_default_verify_paths().capath)
    for file in others:
        context.load_verify_locations(file)
    return context
