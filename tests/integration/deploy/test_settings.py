""".env.example lists every setting with its real default, and Compose passes each one on.

"The example" is .env.example. ``READS`` matches source code that reads an environment variable, and
``LOCAL_ONLY`` has the variables that Compose need not pass on.
"""

import re
from importlib import import_module
from pathlib import Path
from typing import Any

import pytest
import yaml

from deploy.local import keys, nginx
from deploy.local.service_environment import ENV_EXAMPLE, ROOT
from shared import settings
from shared.contracts.catalogue import SERVICES

READS = re.compile(
    r'(?:env\.\w+\(|keys_in\(env,|read_number\()\s*"([A-Z_]+)"|os\.environ(?:\.get\(|\[)"([A-Z_]+)"'
)
COMPOSE = ROOT / "docker-compose.yml"
EXAMPLE_SETTINGS = {
    "KINDHOURS_IS_EXAMPLE",
    "KINDHOURS_EXAMPLE_TEXTS",
    "KINDHOURS_EXAMPLE_STORED_IN",
}
LOCAL_ONLY = {
    "KINDHOURS_TOUR_FILE",
    *EXAMPLE_SETTINGS,
    "KINDHOURS_CLOCK_FILE",
    "KINDHOURS_GUARD_CLOCK_FILE",
    "MONGO_DATABASE",
    "WORKER_NAME",
    "KINDHOURS_DATA",
    "PROMETHEUS_MULTIPROC_DIR",
}


def read_in(*files: str) -> set[str]:
    """Return the names of the settings read by the source files that match these patterns."""
    texts = [text for name in files for file in ROOT.glob(name) for text in [file.read_text()]]
    return {match or other for text in texts for match, other in READS.findall(text)}


def defaults() -> dict[str, str]:
    """Return the values in .env.example, including those that are commented out."""
    pairs = re.findall(r"^#? ?([A-Z_]+)=(.+)$", ENV_EXAMPLE.read_text(), re.MULTILINE)
    return {name: value for name, value in pairs if name != "MONGO_URI"}


def test_env_example_names_every_setting_that_is_read() -> None:
    named = set(re.findall(r"^#? ?([A-Z_]+)=", ENV_EXAMPLE.read_text(), re.MULTILINE))
    read = read_in("shared/**/*.py", "services/**/*.py", "deploy/gunicorn.conf.py")
    internal = {"BIND", "KINDHOURS_TOUR_FILE", "WORKER_NAME", "PROMETHEUS_MULTIPROC_DIR"}
    internal |= EXAMPLE_SETTINGS
    assert read - internal <= named
    composed = set(re.findall(r"\$\{([A-Z_]+)", COMPOSE.read_text()))
    assert defaults().keys() - composed <= read | nginx.DEFAULTS.keys()


def test_compose_has_the_defaults_of_the_example() -> None:
    configured = set(re.findall(r"\$\{([A-Z_]+):-([^}]+)\}", COMPOSE.read_text()))
    older = {("MONGO_TAG", "7"), ("RABBITMQ_TAG", "3.13")}  # for data that was there before
    its_own = {("WEB_WORKERS", "2")}  # activities has more to do
    its_own |= {("BACKUP_FOLDER", "backups"), ("REQUEST_LOG_FOLDER", "request-logs")}  # volumes
    assert older | its_own <= configured
    assert configured - older - its_own <= defaults().items()


def test_compose_listens_on_loopback_by_default() -> None:
    compose: dict[str, Any] = yaml.safe_load((ROOT / "docker-compose.yml").read_text())
    started = [service for service in compose["services"].values() if "profiles" not in service]
    published = [port for service in started for port in service.get("ports", ())]
    assert published == ["${HTTP_ADDRESS:-127.0.0.1}:${HTTP_PORT:?}:8080"]


def test_nginx_has_the_same_defaults_everywhere() -> None:
    compose: dict[str, Any] = yaml.safe_load(COMPOSE.read_text())
    configured = compose["services"]["nginx"]["environment"]
    for name, value in nginx.DEFAULTS.items():
        assert defaults()[name] == value
        assert configured[name] == f"${{{name}:-{value}}}"
    words = set(re.findall(r"\$\{([A-Z_]+)\}", nginx.TEMPLATE.read_text()))
    assert words == configured.keys()


@pytest.mark.parametrize("service", SERVICES)
def test_the_examples_defaults_match_the_code(
    service: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    for name, value in keys.load_or_generate(tmp_path).items():
        monkeypatch.setenv(name, value)
    monkeypatch.setenv("MONGO_URI", "mongodb://127.0.0.1")
    own = import_module(f"services.{service}.settings").read
    silent = (own(), settings.read(service))
    for name, value in defaults().items():
        monkeypatch.setenv(name, value)
    assert (own(), settings.read(service)) == silent


@pytest.mark.parametrize("service", SERVICES)
def test_compose_hands_each_service_the_settings_it_reads(service: str) -> None:
    compose: dict[str, Any] = yaml.safe_load(COMPOSE.read_text())
    expected = read_in("shared/**/*.py", f"services/{service}/**/*.py") - LOCAL_ONLY
    for part in ("web", "worker"):
        configured = compose["services"][f"{service}-{part}"]["environment"]
        assert expected <= configured.keys()
