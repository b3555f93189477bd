"""Run the local nginx reverse proxy, configured from the template in deploy/nginx."""

import getpass
import os
import re
import signal
from collections.abc import Mapping, Sequence
from pathlib import Path

from deploy.local import ports, programs
from deploy.local.network import LOOPBACK, with_port
from deploy.local.processes import Process, StartFailed, wait_until

TEMPLATE = Path(__file__).parents[1] / "nginx" / "kindhours.conf.template"

DEFAULTS = {
    "ADDRESS_RATE": "5r/s",
    "ADDRESS_BURST": "200",
    "TRUSTED_PROXIES": "0.0.0.0/32",
}
RELAXED_RATE_LIMITS = {"ADDRESS_RATE": "100000r/s", "ADDRESS_BURST": "100000"}
"""Rate limits for simulations, where all requests come from one IP address."""

_SITE = "kindhours.conf"
_LISTEN_LINE = re.compile(r".*\$\{LISTEN\}.*\n")
_MAIN = """\
{user}
daemon off;
pid nginx.pid;
error_log stderr warn;
worker_processes 1;
worker_rlimit_nofile 8192;
events {{ worker_connections 4096; }}
http {{
    access_log off;
    default_type application/octet-stream;
    client_body_temp_path body;
    proxy_temp_path proxy;
    fastcgi_temp_path fastcgi;
    uwsgi_temp_path uwsgi;
    scgi_temp_path scgi;
    include kindhours.conf;
}}
"""


def fill(template: str, values: Mapping[str, str]) -> str:
    """Substitute ``${NAME}`` placeholders as the nginx image does. Raises KeyError."""
    return re.sub(r"\$\{([A-Z_]+)\}", lambda match: values[match[1]], template)


def listen_on(template: str, port: int, addresses: Sequence[str]) -> str:
    """Repeat the template's ``listen`` line for each address."""
    return _LISTEN_LINE.sub(
        lambda line: "".join(fill(line[0], {"LISTEN": with_port(a, port)}) for a in addresses),
        template,
    )


def configuration(
    port: int, webs: Mapping[str, int], settings: Mapping[str, str], addresses: Sequence[str]
) -> str:
    """Return the site that proxies ``port`` of ``addresses`` to ``webs`` (service -> port).

    ``settings`` override DEFAULTS.
    """
    values = {f"{name.upper()}_WEB": f"127.0.0.1:{web}" for name, web in webs.items()}
    values |= {name: settings.get(name) or default for name, default in DEFAULTS.items()}
    return fill(listen_on(TEMPLATE.read_text(), port, addresses), values)


def process(
    folder: Path,
    log: Path,
    port: int,
    webs: Mapping[str, int],
    settings: Mapping[str, str],
    addresses: Sequence[str] = (LOOPBACK,),
) -> Process:
    """Build the nginx process for the site that ``configuration`` returns."""
    return serve(folder, log, configuration(port, webs, settings, addresses))


def serve(folder: Path, log: Path, site: str) -> Process:
    """Build the nginx process for a site's configuration."""
    folder.mkdir(parents=True, exist_ok=True)
    (folder / "nginx.pid").unlink(missing_ok=True)  # stale after a kill
    (folder / _SITE).write_text(site)
    # Under root, workers would otherwise drop to a user who cannot read this folder.
    user = f"user {getpass.getuser()};" if os.geteuid() == 0 else ""
    (folder / "nginx.conf").write_text(_MAIN.format(user=user))
    program = programs.executable("nginx")
    # Relative paths: in the folder's name, nginx would take $ for a variable and [ for a pattern.
    command: list[str | Path] = [program, "-e", "stderr", "-p", "./", "-c", "nginx.conf"]
    return Process("nginx", command, log, folder=folder, patience=5)


def reload(server: Process, folder: Path, site: str) -> None:
    """Change the site of a running nginx, which keeps the ports that both sites have open."""
    (folder / _SITE).write_text(site)
    os.kill(server.pid, signal.SIGHUP)


def wait_for_port(server: Process, folder: Path, port: int) -> None:
    """Wait for nginx's PID file, which it writes once it has bound ``port``.

    Raises PortTaken if another program has the port, otherwise StartFailed.
    """
    try:
        wait_until((folder / "nginx.pid").exists, server)
    except StartFailed:
        if ports.accepts(port):
            raise ports.PortTaken(port) from None
        raise
