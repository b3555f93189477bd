"""Find files with secrets that other users of this machine can read."""

import re
import shlex
import stat
from collections.abc import Iterable
from pathlib import Path

from deploy import layout
from deploy.local.service_environment import ROOT

# Every file with secrets has a line such as CODE_SECRET=…, or a URI with a password. The .env
# beside the example's Compose file has only ports and mirrors.
_SECRET = re.compile(rb"(_KEYS?|_SECRET|_PASSWORD|_URI)\"?[=:] *\"?[^\s\"]")
_COMMENT = re.compile(rb"^\s*#.*", re.MULTILINE)


def list_usual(data_folder: Path) -> list[Path]:
    """Return the paths at which the manual keeps secrets, for every kind of installation."""
    folders = dict.fromkeys((Path.cwd(), ROOT))
    return [
        *(folder / name for folder in folders for name in (".env", "kindhours-secrets.env")),
        data_folder / "secrets.json",
        layout.SETTINGS,
        *sorted(layout.CONFIGURATION.glob("*/settings.env")),
    ]


def describe_readable(files: Iterable[Path]) -> list[str]:
    """Return a message for each of the files that has secrets and is open to other users."""
    messages = []
    for file in files:
        # The installed service reads its settings through its group.
        is_shared_with_group = file == layout.SETTINGS
        others = stat.S_IROTH if is_shared_with_group else stat.S_IROTH | stat.S_IRGRP
        try:
            is_open = file.stat().st_mode & others
            is_exposed = is_open and _SECRET.search(_COMMENT.sub(b"", file.read_bytes()))
        except OSError:  # it does not exist, or not for this user
            continue
        if is_exposed:
            path = shlex.quote(str(file))
            mode = "o=" if is_shared_with_group else "go="
            messages.append(
                f"Other users of this machine can read the secrets in {path}. "
                f"Run: chmod {mode} {path}. If anybody else uses this machine, also change the "
                "keys (kindhours keys --help) and the servers' passwords."
            )
    return messages
