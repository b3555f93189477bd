"""Run a private RabbitMQ node.

It has its own name, ports, cookie, data, plugins and port mapper, so it does not interfere with a
system-wide RabbitMQ.
"""

import json
import os
import secrets
import subprocess
from collections.abc import Mapping
from pathlib import Path
from typing import Any

import amqp

from deploy.local import broker_scripts, keys, programs
from deploy.local.processes import Process

_NODE = "kindhours@localhost"
_CONFIG = """\
listeners.tcp.1 = 127.0.0.1:{port}
load_definitions = definitions.json
log.file = false
log.console = true
log.console.level = warning
# The log of the quorum queues is also kept in memory up to this size.
raft.wal_max_size_bytes = 8000000
disk_free_limit.absolute = 50MB
"""


def port_mapper(log: Path, port: int) -> Process:
    """Build the epmd process. If RabbitMQ started epmd itself, it would leave it running."""
    command: list[str | Path] = [
        _programs() / "bin" / "epmd",
        "-port",
        str(port),
        "-address",
        "127.0.0.1",
    ]
    return Process("epmd", command, log, patience=2)


def data_folder(folder: Path) -> Path:
    """Return the folder of this series' queues and users; see broker_data.py."""
    return folder / f"data-{programs.VERSIONS['rabbitmq-server']}"


def process(
    folder: Path,
    log: Path,
    ports: Mapping[str, int],
    definitions: Mapping[str, Any],
    data: Path | None = None,
) -> Process:
    """Write the broker's files and build its process. ``ports``: amqp, distribution, epmd.

    ``data`` is a folder in ``folder``, by default that of this series.
    """
    # Erlang writes its own cookie only once, and cannot start if a power cut left it empty.
    keys.write_private(folder / "home/.erlang.cookie", secrets.token_hex(20))
    (folder / "definitions.json").write_text(json.dumps(definitions))
    (folder / "definitions.json").chmod(0o600)
    (folder / "plugins").write_text("[].\n")
    (folder / "rabbitmq.conf").write_text(_CONFIG.format(port=ports["amqp"]))
    prefix = _programs()
    environment = {  # relative paths: Erlang's files and scripts cannot handle arbitrary ones
        **_erlang_environment(prefix),
        "RUNNING_UNDER_SYSTEMD": "true",  # no shell between us and the broker
        "ERL_EPMD_PORT": str(ports["epmd"]),
        "ERL_EPMD_ADDRESS": "127.0.0.1",
        "RABBITMQ_CONF_ENV_FILE": "/dev/null",
        "RABBITMQ_CONFIG_FILE": "rabbitmq.conf",
        "RABBITMQ_ENABLED_PLUGINS_FILE": "plugins",
        "RABBITMQ_NODENAME": _NODE,
        "RABBITMQ_DIST_PORT": str(ports["distribution"]),
        "RABBITMQ_MNESIA_BASE": (data or data_folder(folder)).name,
        "RABBITMQ_LOG_BASE": "log",
        "RABBITMQ_LOGS": "-",
        "RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS": (
            "+S 2:2 -kernel inet_dist_use_interface {127,0,0,1}"
            " +sbwt none +sbwtdcpu none +sbwtdio none"  # no busy-waiting in idle schedulers
            # The tick updates statistics for `rabbitmqctl list_queues`, unused here. The default of
            # five seconds took half of the idle broker's CPU time.
            " -rabbit quorum_tick_interval 60000"
            " -rabbit collect_statistics_interval 60000"
            " -aten heartbeat_interval 60000"  # to other nodes; ten a second by default
            " +MMmcs 0"  # return freed memory to the system instead of caching it
            # One set of allocators for all schedulers, which grows in small steps.
            " +Mut false +Musmbcs 64 +Mulmbcs 256 +Mummbcs 0 +Musbct 64 +MMscs 0"
            " +Q 8192 +SDio 4"  # sockets, and threads for files
        ),
        "RABBITMQ_MAX_NUMBER_OF_PROCESSES": "50000",  # the table for a million takes 20 MB
    }
    return Process(
        "rabbitmq", [prefix / "lib/rabbitmq/sbin/rabbitmq-server"], log, environment, folder
    )


def run_rabbitmqctl(folder: Path, epmd_port: int, *arguments: str, stdin: str = "") -> str:
    """Run ``rabbitmqctl`` on the broker that runs in ``folder``, and return its output.

    Raises subprocess.CalledProcessError if it fails or takes over a minute.
    """
    prefix = _programs()
    environment = {
        **_erlang_environment(prefix),
        "ERL_EPMD_PORT": str(epmd_port),
        "ERL_EPMD_ADDRESS": "127.0.0.1",
        "RABBITMQ_CONF_ENV_FILE": "/dev/null",
        "RABBITMQ_NODENAME": _NODE,
        # The command is an Erlang node too, and would listen on every interface.
        "RABBITMQ_CTL_ERL_ARGS": "+sbwt none -kernel inet_dist_use_interface {127,0,0,1}",
    }
    program = str(prefix / "lib/rabbitmq/sbin/rabbitmqctl")
    # The program is a script, and `timeout` also ends the Erlang process that it starts. Add no
    # option: with a second argument, `import_definitions` never receives its input.
    command = ["timeout", "--signal=KILL", "60", program, *arguments]
    return subprocess.run(
        command,
        input=stdin,
        env=environment,
        cwd=folder,
        capture_output=True,
        text=True,
        check=True,
    ).stdout


def _programs() -> Path:
    prefix = programs.folder("rabbitmq-server")
    broker_scripts.quote_paths(prefix)  # not when installing: the folder may be renamed later
    return prefix


def _erlang_environment(prefix: Path) -> dict[str, str]:
    return {
        "HOME": "home",  # holds the broker's cookie, which authenticates rabbitmqctl
        "LANG": "C.UTF-8",
        "PATH": f"{prefix / 'bin'}:{os.environ['PATH']}",
        "ERL_ROOTDIR": str(prefix / "lib/erlang"),
    }


def can_connect(port: int, user: str, password: str) -> bool:
    """Check whether ``user`` can connect and open a channel."""
    try:
        with amqp.Connection(f"127.0.0.1:{port}", user, password, connect_timeout=5) as connection:
            connection.connect()
            connection.channel()
    except (OSError, amqp.exceptions.AMQPError):
        return False
    return True
