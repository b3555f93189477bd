"""A closed network with a certificate authority (Pebble), servers and a phone.

The servers install a new bundle of this source, or the archive that BUNDLE names.
"""

import json
import os
import shlex
import shutil
import subprocess
import sys
from contextlib import ExitStack
from pathlib import Path

import pytest
from playwright.sync_api import sync_playwright

from deploy.county.waiting import wait_for
from deploy.local.service_environment import ROOT
from tests.installation.hosts import PATH, Host, Server, new_switch, run
from tests.integration.deploy.certificates import Authority
from tests.support.chromium import launch_options

DOMAIN = "hours.example.test"
AUTHORITY, SERVER, SPARE, PHONE, GATEWAY = (f"10.77.0.{number}" for number in range(2, 7))
# A server sees its public address, which is on no interface and does not loop back, as behind NAT.
SERVER_NAMES = {
    "acme.test": AUTHORITY,
    DOMAIN: "203.0.113.10",
    "elsewhere.test": AUTHORITY,
    "unreachable.test": "203.0.113.11",
}


class Lab:
    def __init__(self, cleanup, folder):
        self.cleanup, self.folder, self.media = cleanup, folder, folder / "media"
        cleanup.callback(shutil.rmtree, folder)
        self.media.mkdir()
        self.switch = new_switch(cleanup)
        self.office_authority = Authority(self.media, "office")

    def server(self, name, address):
        server = Server(self.cleanup, self.folder / name, SERVER_NAMES)
        server.join(self.switch, address).boot()
        server.sh(
            "mkdir /root/bundle; tar -xf /media/*.tar.gz -C /root/bundle --strip-components=1"
        )
        return server

    def visitor(self, address):
        """Return a host on which DOMAIN leads to the first server."""
        host, names = Host(self.cleanup).join(self.switch, address), self.folder / "hosts"
        names.write_text(
            f"127.0.0.1 localhost acme.test\n{SERVER} {DOMAIN}\n10.77.0.99 unreachable.test\n"
        )
        run(*host.enter, "mount", "--bind", names, "/etc/hosts")
        return host

    def start_pebble(self):
        """Start the authority and a web server beside it. Saves Pebble's root as root.pem."""
        host, pair = self.visitor(AUTHORITY), str(self.office_authority.certify("acme.test"))
        settings = {"listenAddress": ":14000", "managementListenAddress": ":15000"}
        settings |= {"certificate": pair, "privateKey": pair, "httpPort": 80, "tlsPort": 443}
        file = self.folder / "pebble.json"
        file.write_text(json.dumps({"pebble": settings}))
        quiet = {"stdout": subprocess.DEVNULL, "stderr": subprocess.DEVNULL}
        environment = {"PATH": PATH, "PEBBLE_VA_NOSLEEP": "1", "PEBBLE_WFE_NONCEREJECT": "0"}
        host.spawn(*host.enter, "pebble", "-config", file, env=environment, **quiet)
        (self.folder / "site").mkdir()
        web = (sys.executable, "-m", "http.server", "80", "-d", self.folder / "site")
        host.spawn(*host.enter, *web, **quiet)
        fetch = (
            "curl",
            "-f",
            "--cacert",
            self.office_authority.file,
            "-o",
            self.media / "root.pem",
        )
        url = "https://acme.test:15000/roots/0"
        wait_for(lambda: not run(*host.enter, *fetch, url, check=False).returncode, "Pebble")
        roots = (self.media / "root.pem").read_text() + self.office_authority.file.read_text()
        (self.media / "roots.pem").write_text(roots)


@pytest.fixture(scope="module")
def lab(tmp_path_factory):
    if os.geteuid() != 0:
        pytest.skip("test hosts in namespaces need root")
    needed = ("ip", "pebble", "certutil", "curl", "tinyproxy", "/usr/lib/systemd/systemd")
    if missing := [name for name in needed if not shutil.which(name, path=PATH)]:
        pytest.fail(f"missing: {', '.join(missing)}. Run `sh deploy/setup.sh browser`")
    with ExitStack() as cleanup:
        lab = Lab(cleanup, tmp_path_factory.mktemp("lab"))
        if archive := os.environ.get("BUNDLE"):
            shutil.copy(archive, lab.media / "kindhours.tar.gz")
        else:
            run(sys.executable, "-m", "deploy.bundle", lab.media, cwd=ROOT, env=os.environ)
        lab.start_pebble()
        yield lab


@pytest.fixture(scope="module")
def server(lab):
    return lab.server("server", SERVER)


@pytest.fixture(scope="module")
def phone(lab):
    return lab.visitor(PHONE)


@pytest.fixture(scope="module")
def browser(lab, phone):
    """Chromium on the phone's host. It trusts Pebble and the office's authority."""
    home, options = lab.folder / "phone", launch_options()
    store = home / ".pki/nssdb"
    store.mkdir(parents=True)
    run("certutil", "-d", f"sql:{store}", "-N", "--empty-password")
    for name in ("root.pem", "office.pem"):
        run("certutil", "-d", f"sql:{store}", "-A", "-n", name, "-tC,,", "-i", lab.media / name)
    launcher = Path(home, "chromium")
    command = shlex.join([*phone.enter, options["executable_path"]])
    launcher.write_text(f'#!/bin/sh\nexec {command} "$@"\n')
    launcher.chmod(0o755)
    options |= {"executable_path": launcher, "env": {"HOME": str(home), "PATH": PATH}}
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(**options)
        yield browser
        browser.close()
