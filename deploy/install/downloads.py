"""The mirrors, proxy and servers that an installation or upgrade takes from the settings."""

import os
import tempfile
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path

from deploy import layout, mirrors
from deploy.bundle.release import ReleaseError, read_release
from deploy.install import settings_file
from deploy.install.changes import Changes
from deploy.install.errors import InstallError
from deploy.local import programs
from shared.outgoing import settings as outgoing
from shared.outgoing.authorities import trusted_files
from shared.outgoing.faults import OutgoingFault
from shared.outgoing.sockets import connect_to_proxy


def chosen_mirrors() -> dict[str, str]:
    """Return the mirrors named on the command line, as settings. Raises InstallError."""
    changes = mirrors.chosen()
    for name, url in changes.items():
        if url and not (url.startswith(("https://", "http://", "file://")) and url.isprintable()):
            raise InstallError(
                f"{name} must be one URL that starts with https://, http:// or file://"
            )
    return changes


def remember(changes: Mapping[str, str]) -> bool:
    """Store settings for later upgrades. Returns whether any differed."""
    text = settings_file.read_text()
    changed = settings_file.changed(text, changes)
    if settings_file.parse(changed) == settings_file.parse(text):
        return False
    with Changes() as files:
        files.write(layout.SETTINGS, changed.encode(), 0o640, layout.USER)
        files.pop_all()
    return True


def require_servers(source: Path, settings: Mapping[str, str]) -> None:
    """Refuse a bundle that lacks a server, unless a setting replaces it or it is not needed."""
    if (release := read_release(source)) is None:
        return
    missing = [
        name
        for name, setting in programs.SETTINGS.items()
        if name not in release.programs and not settings.get(setting)
        if name != "caddy" or settings.get("HTTPS_MODE")
    ]
    if missing:
        remedies = "; ".join(programs.ALTERNATIVES[name] for name in missing)
        raise InstallError(
            f"this bundle has no {', '.join(missing)}. In {layout.SETTINGS}, {remedies}"
        )


@contextmanager
def environment(settings: Mapping[str, str]) -> Iterator[None]:
    """Change ``os.environ`` for the block, in which the package installers download.

    The shell's proxy variables override ``settings``. Those that replace a server, such as
    MONGO_URI, come only from ``settings``. A failure with a known cause is raised with advice.
    """
    before = dict(os.environ)
    variables = outgoing.given(settings) | outgoing.given(before)
    variables |= {name: settings.get(name, "") for name in programs.SETTINGS.values()}
    if not settings.get("HTTPS_MODE"):  # so a mirror without Caddy will do
        variables["CADDY_PROGRAM"] = "unused"
    try:
        with tempfile.TemporaryDirectory() as folder:
            # The installers trust only SSL_CERT_FILE, so it must hold every certificate authority.
            files = trusted_files(variables.get("SSL_CERT_FILE", ""))
            combined = Path(folder, "authorities.pem")
            combined.write_bytes(b"\n".join(file.read_bytes() for file in files))
            os.environ.update(variables, SSL_CERT_FILE=str(combined))
            yield
    except (ReleaseError, SystemExit) as error:
        if advice := _advice(str(error)):
            raise ReleaseError(f"{str(error).rstrip('.')}. {advice}") from None
        raise
    finally:
        os.environ.clear()
        os.environ.update(before)


def _advice(failure: str) -> str | None:
    """Name the setting behind a failure, which the installers' own messages do not."""
    if any(name in failure for name in programs.SETTINGS.values()):
        return f"Such settings go into {layout.SETTINGS}"
    if "UnknownIssuer" in failure:
        return f"Name the certificate's authority as SSL_CERT_FILE in {layout.SETTINGS}"
    name = "HTTPS_PROXY" if "https://" in failure else "HTTP_PROXY"
    try:
        if "://" in failure and (proxy := outgoing.read_proxy(name, os.environ)):
            connect_to_proxy(proxy, seconds=5).close()
    except OutgoingFault as fault:
        return fault.en
    return None
