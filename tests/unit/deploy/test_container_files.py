"""What can be checked of the containers without an engine. ``make compose-test`` runs them."""

import re
import shutil
import subprocess
import sys

import pytest
import yaml

from deploy.example.container import PORTS
from deploy.local import nginx
from deploy.local.service_environment import ENV_EXAMPLE, LOW_MEMORY_ENV, ROOT
from shared.contracts.catalogue import SERVICES
from tests.containers.images import TAGS


def read_services(file):
    return yaml.safe_load((ROOT / file).read_text())["services"]


@pytest.fixture
def office():
    return read_services("docker-compose.yml")


@pytest.fixture
def example():
    return read_services("deploy/docker/example.yml")


def test_nginx_follows_every_web_container(office):
    for service in SERVICES:
        assert office["nginx"]["environment"][f"{service.upper()}_WEB"].endswith(" resolve")


def test_nginx_has_the_limits_of_the_local_run():
    limits = re.compile(r"worker_\w+ \d+")
    main = (ROOT / "deploy/nginx/container.conf").read_text()
    assert limits.findall(main) == limits.findall(nginx._MAIN)


def test_mongo_takes_as_many_files_as_the_engine_allows(office):
    assert "ulimits" not in office["mongo"]
    script = "ulimit -n 900 && ulimit -Sn 100 && bash deploy/mongo/start.sh sh -c 'ulimit -n'"
    assert subprocess.check_output(["bash", "-c", script], cwd=ROOT, text=True) == "900\n"


def test_a_worker_prints_no_notice_from_eventlet():
    command = [sys.executable, "-c", "import shared.background.patching"]
    assert (
        subprocess.check_output(command, cwd=ROOT, env=LOW_MEMORY_ENV, stderr=subprocess.STDOUT)
        == b""
    )


def test_the_example_publishes_one_port_on_loopback(example):
    ports = [port for service in example.values() for port in service.get("ports", ())]
    assert ports == [f"127.0.0.1:${{HTTP_PORT:-8080}}:{PORTS['nginx']}"]


def test_the_example_fills_the_whole_nginx_template(example):
    settings = example["nginx"]["environment"]
    assert set(re.findall(r"\$\{([A-Z_]+)\}", nginx.TEMPLATE.read_text())) == settings.keys()
    assert nginx.DEFAULTS.items() <= settings.items()
    for service in SERVICES:
        assert settings[f"{service.upper()}_WEB"] == f"127.0.0.1:{PORTS[f'{service}.web']}"


def test_the_example_and_the_stand_ins_use_the_images_of_a_new_office(office, example):
    tags = re.findall(r"^(\w+)_TAG=(.+)$", ENV_EXAMPLE.read_text(), re.MULTILINE)
    images = {office["nginx"]["image"], *(f"{name.lower()}:{tag}" for name, tag in tags)}
    assert {service["image"] for service in example.values() if "image" in service} == images
    for file in ROOT.glob("deploy/*/Dockerfile"):
        images.update(re.findall(r"^FROM (\S+)", file.read_text(), re.MULTILINE))
    assert set(TAGS.values()) == images


def test_a_clone_on_windows_keeps_the_line_endings_of_scripts(tmp_path):
    for name in (".gitattributes", "kindhours"):
        shutil.copy(ROOT / name, tmp_path)
    for words in ("init", "add .", "checkout-index --all --prefix=clone/"):
        subprocess.run(
            ["git", "-c", "core.autocrlf=true", *words.split()], cwd=tmp_path, check=True
        )
    assert b"\r" not in (tmp_path / "clone/kindhours").read_bytes()
