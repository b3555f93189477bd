"""Install Kindhours from its wheel, with only the locked production packages."""

import json
import os
import signal
import subprocess
import sys
from pathlib import Path
from types import TracebackType

import requests
from uv import find_uv_bin

from deploy.first_people import ACCOUNTS
from deploy.local.service_environment import ROOT


def install(folder: Path) -> Path:
    """Build the wheel from the sdist, install it and return the environment."""
    environment = folder / "environment"
    _uv("build", "--no-build-isolation", "--python", sys.executable, "--out-dir", folder)
    _uv(
        "sync", "--frozen", "--no-default-groups", "--extra", "local", "--python", sys.executable,
        UV_PROJECT_ENVIRONMENT=str(environment),
    )  # fmt: skip
    [wheel] = folder.glob("*.whl")
    _uv("pip", "install", "--offline", "--no-deps", "--python", environment, wheel)
    return environment


def _uv(*words: str | Path, **more: str) -> None:
    command = [find_uv_bin(), "--quiet", *words]
    subprocess.run(command, cwd=ROOT, env={**os.environ, **more}, check=True)


class Installed:
    """A `kindhours run` started in ``folder`` from that installation alone."""

    def __init__(self, environment: Path, folder: Path, **settings: str) -> None:
        self.folder = folder
        self.program = environment / "bin" / "kindhours"
        [self.packages] = environment.glob("lib/*/site-packages")
        own = {"PATH": os.defpath, "KINDHOURS_DATA": str(folder / "var"), "EXAMPLE": "no"}
        self._settings = {**own, "HOME": str(Path.home()), **settings}
        self.url = ""

    def __enter__(self) -> "Installed":
        self._run = subprocess.Popen(
            [self.program, "run"],
            cwd=self.folder,
            env=self._settings,
            stdout=subprocess.PIPE,
            text=True,
        )
        assert self._run.stdout
        output = []
        while not (output and "Ctrl-C" in output[-1]):
            output.append(self._run.stdout.readline())
            assert output[-1], output
        self.url = json.loads((self.folder / "var" / "run.json").read_text())["url"]
        return self

    def __exit__(
        self, kind: type[BaseException] | None, _: BaseException | None, __: TracebackType | None
    ) -> None:
        self._run.send_signal(signal.SIGINT)
        self._run.communicate()

    def type(self, *words: str, **settings: str) -> str:
        """Run another command in the same folder and return its output."""
        ran = subprocess.run(
            [self.program, *words],
            cwd=self.folder,
            env={**self._settings, **settings},
            capture_output=True,
            text=True,
            check=False,
        )
        assert ran.returncode == 0, ran.stdout + ran.stderr
        return ran.stdout

    def sign_in(self, role: str) -> dict[str, str]:
        """Return the phone and password of the initial account with that role."""
        [phone] = [account.phone for account in ACCOUNTS if account.role == role]
        secrets = json.loads((self.folder / "var" / "secrets.json").read_text())
        return {"phone": phone, "password": secrets[f"FIRST_{role}"]}

    def session(self, role: str) -> requests.Session:
        """Return an HTTP session signed in as that account."""
        answer = requests.post(
            f"{self.url}/api/v1/sessions", json=self.sign_in(role), timeout=10
        ).json()
        session = requests.Session()
        session.headers["Authorization"] = f"Bearer {answer['access_token']}"
        return session
