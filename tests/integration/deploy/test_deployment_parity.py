"""Compose, Kubernetes and systemd run the same processes with the same commands and settings.

kubectl, kubernetes-validate and systemd-analyze validate the files. No cluster or systemd runs them
here; test_kubernetes.py applies them to an API server.

docker-compose.yml is the reference. `kindhours deploy` generates the files for the other two
(``KINDS``) from the .env file ``known``. A part is a service's web or worker process. The
``operator`` folder has the settings for administrative commands, with every secret.
"""

import os
import re
import shutil
import socket
import subprocess
from collections import defaultdict
from pathlib import Path
from typing import Any

import kubernetes_validate
import pytest
import yaml
from click.testing import CliRunner

from deploy.admin.manifests import KINDS
from deploy.commands.deploy import command
from deploy.local import programs
from deploy.local.service_environment import ENV_EXAMPLE, ROOT
from shared.contracts.catalogue import SERVICES

pytestmark = pytest.mark.system

COMPOSE: dict[str, Any] = yaml.safe_load((ROOT / "docker-compose.yml").read_text())
PARTS = [f"{service}-{part}" for service in SERVICES for part in ("web", "worker")]
ADDRESSES = {
    "MONGO_AT": "a.example,b.example/?replicaSet=main&authSource=admin&tls=true",
    "BUS_SCHEME": "amqps",
    "BUS_AT": "bus.example:5671//?cacertfile=/certificates/ca.pem",
}
USERS = "|".join(["ROOT", "OPERATOR", *(service.upper() for service in SERVICES)])
SECRET = re.compile(rf"KEY|SECRET|PASSWORD$|^(MONGO|BUS)_({USERS})$")
needs_systemd = pytest.mark.skipif(
    not shutil.which("systemd-analyze"), reason="systemd-analyze is not here"
)


@pytest.fixture(scope="module")
def known(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return a .env with a value for every setting."""
    process = subprocess.run(
        ["sh", "deploy/docker/make_env.sh"], cwd=ROOT, capture_output=True, text=True, check=True
    ).stdout
    text = re.sub(r"^# ([A-Z_]+=)", r"\1", process, flags=re.MULTILINE)
    more = {**ADDRESSES, "SMTP_PASSWORD": "letters", "CODE_SECRET_BEFORE": "older"}
    file = tmp_path_factory.mktemp("settings") / ".env"
    file.write_text(text + "".join(f"\n{name}={value}" for name, value in more.items()))
    return file


@pytest.fixture(scope="module")
def generated(known: Path, tmp_path_factory: pytest.TempPathFactory) -> dict[str, Path]:
    """Return the generated folder for each deployment kind."""
    folders = {kind: tmp_path_factory.mktemp(kind) for kind in KINDS}
    for kind, folder in folders.items():
        ran = CliRunner().invoke(command, [kind, str(folder), "--settings", str(known)])
        assert ran.exit_code == 0, ran.output
    return folders


def read(file: Path) -> dict[str, str]:
    return dict(line.split("=", 1) for line in file.read_text().splitlines())


def in_compose(part: str, known: dict[str, str]) -> dict[str, str]:
    """Return the settings that Compose gives a process, with ${NAMES} filled from ``known``."""

    def fill(match: re.Match[str]) -> str:
        return known.get(match[1]) or match[2] or ""

    compose_environment = COMPOSE["services"][part]["environment"]
    filled = {
        name: known.get(name, "")
        if value is None
        else re.sub(r"\$\{([A-Z_]+)(?::[-?]([^}]*))?\}", fill, value)
        for name, value in compose_environment.items()
    }
    return {name: value for name, value in filled.items() if value}


@pytest.mark.parametrize("service", SERVICES)
@pytest.mark.parametrize("kind", KINDS)
def test_each_service_gets_its_compose_settings_and_no_other_secret(
    generated: dict[str, Path], kind: str, service: str
) -> None:
    folder = generated[kind]
    settings, everything = (
        read(folder / service / "settings.env"),
        read(folder / "operator/settings.env"),
    )
    compose_environment = in_compose(f"{service}-web", everything)
    # Only Compose mounts this folder. In a pod without a volume, the logs would be lost.
    assert compose_environment.pop("REQUEST_LOG_FOLDER") != settings.get("REQUEST_LOG_FOLDER")
    if kind == "systemd":  # on one machine each part has a port of its own
        for name in ("BIND", "METRICS_HOST", "METRICS_PORT", "FORWARDED_ALLOW_IPS"):
            del compose_environment[name]
    assert compose_environment.items() <= settings.items()
    assert {name for name in settings if SECRET.search(name)} == {
        name for name in compose_environment if SECRET.search(name)
    }
    assert (folder / service / "settings.env").stat().st_mode & 0o77 == 0


def test_kubernetes_runs_the_same_processes_as_compose(generated: dict[str, Path]) -> None:
    folder = generated["kubernetes"]
    kubectl = programs.folder("kubernetes-client", "1.34") / "bin" / "kubectl"
    process = subprocess.run([kubectl, "kustomize", folder], capture_output=True, check=True).stdout
    objects = list(yaml.safe_load_all(process))
    secrets = {
        manifest["metadata"]["name"]: manifest
        for manifest in objects
        if manifest["kind"] == "Secret"
    }
    pods = {
        manifest["metadata"]["name"]: manifest["spec"]["template"]["spec"]
        for manifest in objects
        if manifest["kind"] in ("Deployment", "Job")
    }
    compose_only = {"mongo", "rabbitmq", "operator", "check-settings", "caddy"}
    assert pods.keys() == COMPOSE["services"].keys() - compose_only
    assert pods["nginx"]["containers"][0]["readinessProbe"]["httpGet"]["path"] == "/healthz"
    for name, pod in pods.items():
        [container], same = pod["containers"], COMPOSE["services"][name]
        service = name.partition("-")[0]
        arguments = [word.replace("$(SERVICE)", service) for word in container.get("command", [])]
        image = same["image"].replace("${COMPOSE_PROJECT_NAME}", COMPOSE["name"])
        assert (container["image"], arguments) == (image, same.get("command", []))
        for source in container.get("envFrom", []):
            assert source["secretRef"]["name"] in secrets
    [watch] = [item["spec"] for item in objects if item["metadata"]["name"] == "watch"]
    assert (watch["replicas"], watch["strategy"]) == (1, {"type": "Recreate"})
    assert {"name": "backups", "persistentVolumeClaim": {"claimName": "backups"}} in pods["watch"][
        "volumes"
    ]
    assert "PersistentVolumeClaim" not in {manifest["kind"] for manifest in objects}
    for manifest in (*objects, yaml.safe_load((folder / "backups.yaml").read_text())):
        kubernetes_validate.validate(manifest, "1.32", strict=True)


def test_systemd_runs_the_same_processes_as_compose(generated: dict[str, Path]) -> None:
    folder = generated["systemd"]
    target = (folder / "kindhours.target").read_text()
    expected = [f"kindhours-{part}@{name}.service" for name, _, part in map(split, PARTS)]
    assert re.findall(r"kindhours-\w+@\w+[.]service", target) == expected
    for service, _, part in map(split, PARTS):
        unit = (folder / f"kindhours-{part}@.service").read_text().replace("%i", service)
        command = " ".join(COMPOSE["services"][f"{service}-{part}"]["command"])
        assert f"-m {command.removeprefix('python -m ')}\n" in unit
    assert "Wants=kindhours-watch.service" in target
    assert f"{folder}/operator/settings.env" in (folder / "kindhours-watch.service").read_text()
    if not shutil.which("systemd-analyze"):
        pytest.skip("systemd-analyze is not here")
    assert complaints(folder) == ""
    (folder / "kindhours-web@.service").write_text("[Service]\nExecStrat=/bin/true\n")
    assert "ExecStrat" in complaints(folder)


def unit_settings(folder: Path, unit: str) -> dict[str, str]:
    """Return a unit's settings as systemd understands them, with the defaults that it adds."""
    environment = os.environ | {"SYSTEMD_UNIT_PATH": f"{folder}:", "SYSTEMD_LOG_LEVEL": "debug"}
    command = ["systemd-analyze", "verify", "--man=no", unit]
    dump = subprocess.run(command, env=environment, capture_output=True, text=True, check=True)
    return dict(re.findall(r"^\s*(\w+): (.*)$", dump.stdout, re.MULTILINE))


def generate_units(known: Path, folder: Path, line: str) -> Path:
    """Generate the units in ``folder``, with one more line of settings."""
    folder.mkdir()
    (folder / ".env").write_text(f"{known.read_text()}\n{line}\n")
    ran = CliRunner().invoke(command, ["systemd", str(folder), "--settings", str(folder / ".env")])
    assert ran.exit_code == 0, ran.output
    return folder


@needs_systemd
def test_units_with_different_secrets_have_different_users(known: Path, tmp_path: Path) -> None:
    folder = generate_units(known, tmp_path / "my 100%i units", "")
    units = re.findall(r"kindhours-\S+[.]service", (folder / "kindhours.target").read_text())
    files_of_user = defaultdict(set)
    for unit in [*units, "kindhours-migrate.service"]:
        settings = unit_settings(folder, unit)
        assert settings["DynamicUser"] == "yes"
        assert Path(settings["EnvironmentFile"]).is_file()
        files_of_user[settings["User"]].add(settings["EnvironmentFile"])
    assert {user: len(files) for user, files in files_of_user.items()} == {
        f"kindhours-{name}": 1 for name in (*SERVICES, "watch", "migrate")
    }


@needs_systemd
@pytest.mark.parametrize(
    ("watch_host", "watches_here"),
    [("", True), (socket.gethostname(), True), ("other", False)],
    ids=["unset", "this host", "another host"],
)
def test_only_the_named_host_watches(
    known: Path, tmp_path: Path, watch_host: str, watches_here: bool
) -> None:
    folder = generate_units(known, tmp_path / "units", f"WATCH_HOST={watch_host}")
    evaluate = ["systemd-analyze", "condition", "--unit=kindhours-watch.service"]
    environment = os.environ | {"SYSTEMD_UNIT_PATH": f"{folder}:"}
    ran = subprocess.run(evaluate, env=environment, capture_output=True, text=True, check=False)
    assert (ran.returncode == 0) is watches_here
    assert ("Conditions failed" in ran.stderr) is not watches_here


def split(part: str) -> tuple[str, str, str]:
    return part.partition("-")


def complaints(folder: Path) -> str:
    units = [*folder.glob("*.service"), folder / "kindhours.target"]
    command = ["systemd-analyze", "verify", "--man=no", *units]
    return subprocess.run(command, capture_output=True, text=True, check=False).stderr


@pytest.mark.parametrize(
    ("line", "message"),
    [
        ("BUS_AT=", "not set: BUS_AT"),
        ("SMTP_PASSWORD='a\\b'", "SMTP_PASSWORD must not contain a line break or backslash"),
    ],
)
def test_missing_or_unwritable_settings_are_reported(
    known: Path, tmp_path: Path, line: str, message: str
) -> None:
    (tmp_path / ".env").write_text(f"{known.read_text()}\n{line}\n")
    words = ["systemd", str(tmp_path / "units"), "--settings", str(tmp_path / ".env")]
    ran = CliRunner().invoke(command, words)
    assert ran.exit_code == 1
    assert message in ran.output
    assert not (tmp_path / "units").exists()


def test_the_example_env_lists_the_server_addresses() -> None:
    assert ADDRESSES.keys() <= set(
        re.findall(r"^# ([A-Z_]+)=", ENV_EXAMPLE.read_text(), re.MULTILINE)
    )
