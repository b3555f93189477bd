"""A Compose project with its own files, name and images, so that no installation is affected."""

import json
import os
import re
import secrets
import shutil
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from deploy.local.service_environment import ENV_EXAMPLE, ROOT
from shared.json_types import JsonDict
from tests.containers.commands import CommandFailed, run


@dataclass(frozen=True)
class Project:
    name: str
    folder: Path
    environment: dict[str, str]

    def compose(self, *arguments: str, **options: Any) -> str:
        return run(
            "docker", "compose", *arguments, cwd=self.folder, env=self.environment, **options
        )

    def operator(self, *arguments: str, **options: Any) -> str:
        return self.compose("run", "--rm", "-T", "operator", *arguments, **options)

    def inside(self, service: str, *command: str) -> str:
        return self.compose("exec", "-T", service, *command)

    def logs(self, *services: str) -> str:
        return self.compose("logs", "--no-log-prefix", *services)

    def container(self, service: str) -> str:
        return f"{self.name}-{service}-1"

    def inspect(self, service: str) -> JsonDict:
        details: JsonDict = json.loads(run("docker", "inspect", self.container(service)))[0]
        return details

    def address(self, service: str) -> str:
        [network] = self.inspect(service)["NetworkSettings"]["Networks"].values()
        return str(network["IPAddress"])


@contextmanager
def temporary_project(*files: str) -> Iterator[Project]:
    """Yield a project of these Compose files in a copy of the source, and remove all it made."""
    # Exported settings would override the test's own, and might point to real servers.
    settings = re.findall(r"^(?:# )?([A-Z0-9_]+)=", ENV_EXAMPLE.read_text(), re.MULTILINE)
    environment = {
        key: value
        for key, value in os.environ.items()
        if key not in settings and not key.startswith("COMPOSE_")
    }
    name = f"kindhours-test-{secrets.token_hex(3)}"
    environment |= {"COMPOSE_PROJECT_NAME": name, "COMPOSE_FILE": ":".join(files)}
    with tempfile.TemporaryDirectory(prefix="kindhours test ") as folder:
        project = Project(name, Path(folder), environment)
        _copy_source(project.folder)
        try:
            yield project
        except Exception:
            with suppress(CommandFailed):
                print(project.compose("logs", "--tail", "15"), flush=True)
            raise
        finally:
            project.compose("--profile=*", "down", "--volumes", "--rmi=local", "--timeout=0")
            run("docker", "volume", "rm", "--force", f"{name}_backups")
            with suppress(CommandFailed):  # it was not built
                run("docker", "image", "rm", name)


def _copy_source(folder: Path) -> None:
    in_image = re.findall(r"^!(?!\.git/)(.+)$", (ROOT / ".dockerignore").read_text(), re.MULTILINE)
    for name in (".dockerignore", "docker-compose.yml", *in_image):
        if (ROOT / name).is_dir():
            shutil.copytree(
                ROOT / name, folder / name, ignore=shutil.ignore_patterns("__pycache__")
            )
        else:
            shutil.copy(ROOT / name, folder / name)
    run("chmod", "-R", "a+rX", folder / "deploy")
