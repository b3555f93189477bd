"""Real proxies for tests: Debian's tinyproxy as the way out, and someone else's nginx in front."""

import re
import shutil
from contextlib import contextmanager

import pytest

from deploy.local import ports, programs
from deploy.local.processes import Process, wait_until
from shared.outgoing.settings import NAMES

PASSWORD = "way-out-7Qx"


def clear_way_out(monkeypatch):
    for name in (*NAMES, *map(str.lower, NAMES)):
        monkeypatch.delenv(name, raising=False)


class ForwardProxy:
    """A tinyproxy that wants a password, and connects only to the hosts ``allowed``.

    ``enter`` is the command that enters its host.
    """

    def __init__(self, folder, allowed, address="127.0.0.1", enter=()):
        if not (program := shutil.which("tinyproxy")):
            pytest.fail("missing: tinyproxy. Run `sh deploy/setup.sh browser` as root")
        self._address, self._port, self._log = address, ports.free_port(), folder / "proxy.log"
        self.url = f"http://office:{PASSWORD}@{address}:{self._port}"
        (folder / "allowed").write_text("".join(f"^{re.escape(host)}$\n" for host in allowed))
        (folder / "proxy.conf").write_text(
            f"Listen {address}\nPort {self._port}\nTimeout 60\nBasicAuth office {PASSWORD}\n"
            f'Filter "{folder}/allowed"\nFilterDefaultDeny Yes\nLogLevel Connect\n'
        )
        command = [*enter, program, "-d", "-c", folder / "proxy.conf"]
        self._process = Process("tinyproxy", command, self._log, patience=0)

    def __enter__(self):
        self._process.start()
        wait_until(lambda: ports.accepts(self._port, self._address), self._process)
        return self

    def __exit__(self, *_):
        self.stop()
        ports.release([self._port])

    def stop(self):
        self._process.end()

    def requests(self):
        """List the method and target of each request so far."""
        return re.findall(r"Request \(.*\): (\S+ \S+)", self._log.read_text())


def tls_site(listen, certificate, upstream, extra=""):
    """Return a server block that ends HTTPS, with nginx's defaults except for ``extra``."""
    return (
        f"server {{ listen {listen} ssl; ssl_certificate {certificate}; "
        f"ssl_certificate_key {certificate}; {extra} location / {{ proxy_pass {upstream}; }} }}"
    )


@contextmanager
def reverse_proxy(folder, *sites):
    folder.mkdir()
    kinds = ("client_body", "proxy", "fastcgi", "uwsgi", "scgi")
    paths = " ".join(f"{kind}_temp_path {kind};" for kind in kinds)
    (folder / "nginx.conf").write_text(
        "user root; daemon off; master_process off; pid nginx.pid; events {}\n"
        f"http {{ access_log off; {paths} {' '.join(sites)} }}"
    )
    program = programs.executable("nginx")
    command = [program, "-e", "stderr", "-p", folder, "-c", folder / "nginx.conf"]
    process = Process("their nginx", command, folder / "log", patience=0)
    process.start()
    try:
        wait_until((folder / "nginx.pid").exists, process)
        yield
    finally:
        process.end()
