"""Keep the shell's proxy and authorities for the service."""

from collections.abc import Mapping
from pathlib import Path

from deploy import layout
from deploy.install.errors import InstallError
from shared.outgoing import authorities
from shared.outgoing import settings as outgoing
from shared.outgoing.faults import BadSetting


def from_shell(
    shell: Mapping[str, str], previous: Mapping[str, str]
) -> tuple[dict[str, str], dict[Path, bytes]]:
    """Return the settings that the shell changes, and the files to write. Raises InstallError.

    The authorities are copied, because the service cannot read root's folders.
    """
    given = {name: " ".join(text.splitlines()) for name, text in outgoing.given(shell).items()}
    settings = {name: text for name, text in given.items() if text != previous.get(name)}
    file = settings.pop("SSL_CERT_FILE", "")
    if not file or Path(file) in authorities.SYSTEM_FILES:
        return settings, {}
    try:
        authorities.require_readable(file)
    except BadSetting as error:
        raise InstallError(str(error)) from None
    copy = {layout.AUTHORITIES: Path(file).read_bytes()}
    return settings | {"SSL_CERT_FILE": str(layout.AUTHORITIES)}, copy


def without(values: Mapping[str, str]) -> dict[str, str]:
    """Return the variables that are not about the way out."""
    return {name: text for name, text in values.items() if name.upper() not in outgoing.NAMES}
