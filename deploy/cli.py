"""The ``kindhours`` command line. Each command has its own module in commands/."""

import atexit
import gc
import pkgutil
import re
import ssl
import sys
from importlib import import_module
from pathlib import Path
from typing import Any

import click

from deploy import commands
from deploy.commit import read_commit
from shared.garbage_collection import collect_rarely
from shared.storage import disk
from shared.version import VERSION

# pymongo appends its timeouts, a dump of the topology or the server's whole reply to the cause.
_DRIVER_DETAILS = re.compile(
    r" \(configured timeouts: [^)]*\)|, Timeout: [\d.]+s, Topology .*|, full error: .*"
)
_OUT_OF_DISK_SPACE = 14031  # MongoDB's error code. It needs 500 MB to sort or build an index.


class Commands(click.Group):
    """A command group that lazily imports ``command`` from commands/<name>.py."""

    def list_commands(self, _: click.Context) -> list[str]:
        names = (module.name for module in pkgutil.iter_modules(commands.__path__))
        return sorted(name.rstrip("_").replace("_", "-") for name in names)

    def get_command(self, context: click.Context, name: str) -> click.Command | None:
        if name not in self.list_commands(context):
            return None
        file = name.replace("-", "_")
        file = "import_" if file == "import" else file
        command: click.Command = import_module(f"deploy.commands.{file}").command
        return command

    def invoke(self, context: click.Context) -> Any:
        """Run the command, reporting an unreachable server in one line, and a full disk."""
        try:
            return super().invoke(context)
        except _connection_errors() as error:
            if getattr(error, "code", None) == _OUT_OF_DISK_SPACE:
                raise click.ClickException(
                    "MongoDB's disk is full or nearly full. Free at least 2 GB, but delete nothing "
                    "in the data folder. Then run this command again."
                ) from None
            from deploy.local.discovery import STATE  # too slow an import for every command

            lines = [f"a server is not responding: {_reason(error)}", *disk.list_warnings(STATE)]
            raise click.ClickException("\n".join(lines)) from None


def _reason(error: Exception) -> str:
    """Explain a connection error. A server may reject a certificate by just disconnecting."""
    if isinstance(error.__cause__ or error, ssl.SSLEOFError):
        return (
            "it closed the TLS connection. Check that it trusts the issuer of the client "
            "certificate."
        )
    return _DRIVER_DETAILS.sub("", str(error))


def _connection_errors() -> tuple[type[Exception], ...]:
    """Return the connection error types of the libraries that the command has imported."""
    names = (
        ("kombu.exceptions", "OperationalError"),
        ("amqp.exceptions", "AMQPError"),
        ("pymongo.errors", "PyMongoError"),
    )
    error_types = [
        getattr(sys.modules[module], name) for module, name in names if module in sys.modules
    ]
    return (ConnectionError, TimeoutError, ssl.SSLError, *error_types)


def _describe_version() -> str:
    commit = read_commit(Path(__file__).resolve().parents[1])
    return f"{VERSION} ({commit})" if commit else VERSION


@click.group(cls=Commands)
@click.version_option(_describe_version(), message="kindhours %(version)s")
def main() -> None:
    """Run and administer Kindhours."""


if __name__ == "__main__":
    collect_rarely()
    atexit.register(gc.freeze)  # skip the interpreter's last collections
    main(prog_name="kindhours")
