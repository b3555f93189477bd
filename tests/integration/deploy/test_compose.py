"""docker-compose.yml follows the Compose schema and our rules, such as no root and no secrets."""

import os
import re
import shutil
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml

from deploy.local import reader_policy, users
from deploy.local.service_environment import ENV_EXAMPLE, ROOT
from shared.contracts.catalogue import SERVICES

pytestmark = pytest.mark.system

FILE = ROOT / "docker-compose.yml"
IMAGE = "${COMPOSE_PROJECT_NAME}"


def check(file: Path) -> subprocess.CompletedProcess[str]:
    command = [sys.executable, "-m", "check_jsonschema", "--builtin-schema", "vendor.compose-spec"]
    return subprocess.run([*command, str(file)], capture_output=True, text=True, check=False)


@pytest.fixture(scope="module")
def compose() -> dict[str, Any]:
    document: dict[str, Any] = yaml.safe_load(FILE.read_text())
    return document


def test_the_file_matches_the_compose_schema() -> None:
    checked = check(FILE)
    assert checked.returncode == 0, checked.stdout


def test_an_unknown_key_would_be_refused(compose: dict[str, Any], tmp_path: Path) -> None:
    compose["services"]["nginx"]["helth"] = {}
    (tmp_path / "compose.yml").write_text(yaml.safe_dump(compose))
    del compose["services"]["nginx"]["helth"]
    assert check(tmp_path / "compose.yml").returncode == 1


def test_each_service_has_a_web_and_a_worker_with_health_checks(compose: dict[str, Any]) -> None:
    expected = {f"{service}-{part}" for service in SERVICES for part in ("web", "worker")}
    once = {"check-settings", "migrate", "operator"}
    servers = {"mongo", "rabbitmq", "nginx", "caddy"}
    assert expected | {"watch", *servers, *once} == compose["services"].keys()
    for name in compose["services"].keys() - once:
        assert "healthcheck" in compose["services"][name], name


def test_compose_does_not_own_the_volume_of_the_backups(compose: dict[str, Any]) -> None:
    """`down -v` spares an external volume. Its name is the one that Compose would have given it."""
    assert compose["volumes"]["backups"] == {"external": True, "name": f"{IMAGE}_backups"}


def test_an_env_file_gains_new_secrets_and_keeps_existing_ones(tmp_path: Path) -> None:
    def run_make_env(*known: Path) -> list[str]:
        command = ["sh", ROOT / "deploy/docker/make_env.sh", *known]
        return subprocess.run(command, capture_output=True, text=True, check=True).stdout.split()

    first = [line for line in run_make_env() if "=" in line and line[0].isupper()]
    env, news = tmp_path / ".env", ("MONGO_HOURS", "BUS_HOURS", "BACKUP_KEYS")
    env.write_text("\n".join(line for line in first if not line.startswith(news)))
    added = run_make_env(env)
    assert sorted(line.partition("=")[0] for line in added) == sorted(news)
    assert all(line.partition("=")[2] for line in added)


def test_nothing_runs_as_root(compose: dict[str, Any]) -> None:
    assert "USER kindhours" in (ROOT / "deploy/docker/Dockerfile").read_text()
    for name, service in compose["services"].items():
        ours = service.get("image") == IMAGE
        unprivileged = "unprivileged" in service.get("image", "") or service.get("user") not in (
            None,
            "root",
        )
        assert ours or unprivileged, name
        assert service["cap_drop"] == ["ALL"], name


def test_every_secret_comes_from_outside(compose: dict[str, Any]) -> None:
    for name, value in _settings(compose):
        if any(word in name for word in ("KEY", "SECRET", "PASSWORD", "URI")):
            assert value is None or "${" in value, name
    named = {line for line in FILE.read_text().splitlines() if '"password"' in line}
    assert len(named) == len(SERVICES) + 1
    assert all('"${BUS_' in line for line in named)


def test_broker_permissions_match_the_local_run(compose: dict[str, Any]) -> None:
    definitions = compose["services"]["rabbitmq"]["environment"]["BUS_USERS"]
    content = yaml.safe_load(definitions.replace("$$", "$"))
    everybody = [users.operator(""), *(users.service(name, "") for name in SERVICES)]
    assert content["permissions"] == users.definitions(everybody)["permissions"]
    assert content.items() >= reader_policy.definitions().items()


def test_only_new_installations_get_newer_server_versions(compose: dict[str, Any]) -> None:
    """An older server's data needs an upgrade, so without a tag the version stays."""
    images = {name: compose["services"][name]["image"] for name in ("mongo", "rabbitmq")}
    assert images == {
        "mongo": "mongo:${MONGO_TAG:-7}",
        "rabbitmq": "rabbitmq:${RABBITMQ_TAG:-3.13}",
    }
    chosen = dict(re.findall(r"^(\w+_TAG)=(.+)$", ENV_EXAMPLE.read_text(), re.MULTILINE))
    assert chosen == {"MONGO_TAG": "8.0", "RABBITMQ_TAG": "4.3"}


def test_every_mounted_file_exists(compose: dict[str, Any]) -> None:
    mounts = [v for service in compose["services"].values() for v in service.get("volumes", ())]
    files = [mount.split(":")[0] for mount in mounts if mount.startswith(".")]
    assert files
    assert [file for file in files if not (ROOT / file).is_file()] == []


def test_nothing_is_copied_into_a_read_only_container(compose):
    for name, service in compose["services"].items():
        assert service["read_only"], name
        assert not {"configs", "secrets"} & service.keys(), name


def test_the_image_is_built_once_and_never_pulled(compose):
    ours = [service for service in compose["services"].values() if service.get("image") == IMAGE]
    assert sum("build" in service for service in ours) == 1
    assert {service["pull_policy"] for service in ours} == {"never"}


def test_all_logs_are_bounded(compose):
    for name, service in compose["services"].items():
        assert service["logging"]["options"].keys() == {"max-size", "max-file"}, name


def test_every_command_loads_from_the_files_in_the_image(tmp_path):
    last_stage = (ROOT / "deploy/docker/Dockerfile").read_text().rpartition("FROM")[2]
    for source in re.findall(r"^COPY ([^-]\S*)", last_stage, re.MULTILINE):
        assert f"!{source}" in (ROOT / ".dockerignore").read_text().split()
        copy = shutil.copytree if (ROOT / source).is_dir() else shutil.copy
        copy(ROOT / source, tmp_path / source)
    command = [sys.executable, "-m", "deploy.cli", "--help"]
    assert "verify" in subprocess.check_output(command, cwd=tmp_path, env={}, text=True)
    shutil.rmtree(cache := tmp_path / "shared/pages/__pycache__", ignore_errors=True)
    subprocess.check_call([sys.executable, "-m", "deploy.compile_templates"], cwd=tmp_path, env={})
    assert any(cache.glob("*.jinja"))


@pytest.mark.parametrize(
    ("name", "value"),
    [
        ("PUBLIC_URL", "http://localhost"),
        ("PUBLIC_URL", "https://localhost:8443"),
        ("PUBLIC_URL", "https://localhost/hours"),
        ("TRUSTED_PROXIES", "0.0.0.0/32"),
        ("HTTP_ADDRESS", "0.0.0.0"),  # noqa: S104
    ],
)
def test_https_reports_an_invalid_setting(name, value):
    settings = {
        "PATH": os.environ["PATH"],
        "PUBLIC_URL": "https://localhost/",
        "TRUSTED_PROXIES": "0.0.0.0/0",
        "HTTP_ADDRESS": "127.0.0.1",
        name: value,
    }
    command = ["sh", ROOT / "deploy/caddy/start.sh"]
    result = subprocess.run(command, env=settings, capture_output=True, text=True)
    assert result.returncode == 1
    assert f"needs {name}=" in result.stderr


def _settings(compose: dict[str, Any]) -> Iterator[tuple[str, str | None]]:
    for service in compose["services"].values():
        yield from service.get("environment", {}).items()
