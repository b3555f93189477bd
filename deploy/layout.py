"""Where a production installation keeps its files."""

import os
from pathlib import Path

USER = "kindhours"
"""The system user and group that run the service and own its data."""

HOME = Path("/opt/kindhours")
RELEASES = HOME / "releases"
"""One self-contained folder for each release, owned by root."""
CURRENT = HOME / "current"
"""A link to the release in use."""
PREVIOUS = HOME / "previous"
"""A link to the release before the last upgrade."""
PENDING = HOME / "pending"
"""A link to the new release, until its upgrade has been completed or undone."""
NEW_LINK = HOME / "link.new"
GATE = HOME / "upgrade.lock"
"""Locked while an upgrade has the data. The service waits for it before it starts."""

CONFIGURATION = Path("/etc/kindhours")
SETTINGS = CONFIGURATION / "kindhours.env"
CERTIFICATE = CONFIGURATION / "https-certificate.pem"
CERTIFICATE_KEY = CONFIGURATION / "https-key.pem"
ACME_CA = CONFIGURATION / "acme-ca.pem"
AUTHORITIES = CONFIGURATION / "authorities.pem"

DATA = Path("/var/lib/kindhours")
BACKUPS = Path("/var/backups/kindhours")

COMMAND = Path("/usr/local/bin/kindhours")
"""Loads SETTINGS and runs the current release, as USER except for ROOT_COMMANDS."""
ROOT_COMMANDS = ("install", "uninstall", "upgrade")

UNIT = Path("/etc/systemd/system/kindhours.service")


def is_installed() -> bool:
    return CURRENT.exists() and COMMAND.exists()


def point(link: Path, release: Path) -> None:
    """Point ``link`` at ``release``, atomically and after all earlier writes are on disk."""
    NEW_LINK.unlink(missing_ok=True)
    NEW_LINK.symlink_to(release)
    os.sync()
    NEW_LINK.replace(link)
    os.sync()
