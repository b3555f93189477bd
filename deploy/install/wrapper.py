"""The installed ``kindhours`` command: load the settings, drop root and run the release.

The installer writes ``SCRIPT`` to disk as that command, and it calls ``main``. An upgrade locks the
file ``layout.GATE``: ``kindhours run`` then waits, and other commands fail, except ROOT_COMMANDS.

The "way out" is the settings for outgoing connections: the proxy and the trusted authorities.
"""

import os
import stat
import sys
from pathlib import Path

from deploy import layout, mirrors
from deploy.admin.opened_file import open_for_child
from deploy.install import settings_file, way_out
from deploy.install.errors import InstallError

SCRIPT = f"""\
#!/bin/sh
# Runs the installed Kindhours with the settings in {layout.SETTINGS}.
if [ -r {layout.GATE} ]; then
    case "$1" in
    {"|".join(layout.ROOT_COMMANDS)}) ;;
    run) # Wait for an upgrade, and return to the earlier data if it was interrupted.
        flock {layout.GATE} sh -c '[ ! -e "$0" ] ||
            PYTHONPATH="$0" "$0/.venv/bin/python" -P -m deploy.install.data_copy settle
        ' {layout.PENDING} || exit ;;
    *) flock -sn {layout.GATE} true || {{ echo "Error: an upgrade is in progress" >&2; exit 1; }} ;;
    esac
fi
release=$(readlink -f {layout.CURRENT})
PYTHONPATH="$release" exec "$release/.venv/bin/python" -P -m deploy.install.wrapper "$@"
"""
USER_VARIABLES = {"HOME": str(layout.DATA), "USER": layout.USER, "LOGNAME": layout.USER}


def setpriv(*, can_bind: bool) -> list[str]:
    """Return the command that becomes the service's user, who may bind ports 80 and 443 or not."""
    command = ["setpriv", f"--reuid={layout.USER}", f"--regid={layout.USER}", "--init-groups"]
    capabilities = ["--inh-caps=+net_bind_service", "--ambient-caps=+net_bind_service"]
    return command + capabilities if can_bind else command


def main(arguments: list[str]) -> None:
    name = arguments[0] if arguments else ""
    try:
        settings = settings_file.parse(settings_file.read_text()) | mirrors.chosen()
    except PermissionError:
        sys.exit("Error: this command needs root: repeat it with sudo in front")
    except InstallError as error:
        sys.exit(f"Error: {error}")
    if name in layout.ROOT_COMMANDS:  # these read the stored way out, and let the shell change it
        environment = os.environ | way_out.without(settings)
    else:  # `doctor` must take the same way out as the service
        environment = way_out.without(os.environ) | settings
    command = [str(Path(__file__).parents[2] / "kindhours"), *arguments]
    if os.geteuid() == 0 and name not in layout.ROOT_COMMANDS:
        if name == "restore":  # open its files as root: the service's user may have no access
            command[2:] = map(open_for_child, command[2:])
        if arguments[:3] == ["secrets", "export", "-"] and stat.S_ISREG(os.fstat(1).st_mode):
            os.fchmod(1, 0o600)  # the shell created the file for all to read
        command = [*setpriv(can_bind=name == "run"), "--", *command]
        environment |= USER_VARIABLES
        os.umask(0o077)
    os.execvpe(command[0], command, environment)  # noqa: S606


if __name__ == "__main__":
    main(sys.argv[1:])
