"""An office on docker-compose.yml: its first start, its main job, faults and a restore."""

import json
import secrets
import subprocess
import time
from datetime import UTC, date, datetime, timedelta
from io import StringIO
from ipaddress import ip_address
from random import Random

import pytest
import requests
from bs4 import BeautifulSoup
from dotenv import dotenv_values

from deploy.county import actions, people
from deploy.county.client import Client
from deploy.county.users import Api, User
from deploy.county.waiting import wait_for
from deploy.local.keys import DATA_KEYS
from deploy.local.ports import free_port
from shared.contracts.catalogue import SERVICES
from shared.json_types import JsonDict
from tests.containers import event_reader
from tests.containers.commands import CommandFailed, report, run
from tests.containers.project import Project, temporary_project

_PORTS = 'services: {caddy: {ports: !override ["127.0.0.1::443"]}}'
_BACKUPS = "/var/backups/kindhours"
# Nothing listens on that port inside a container.
_GOVERNMENT_CLOUD = "SECURITY_BASELINE=yes\nHTTPS_PROXY=http://127.0.0.1:3128\n"
_DISTRICT = "330481"


def check() -> None:
    with temporary_project("docker-compose.yml", "ports.yml") as project:
        port = free_port()
        (project.folder / "ports.yml").write_text(_PORTS)
        _write_settings(project, port)
        run("docker", "volume", "create", f"{project.name}_backups")
        report("office: building")
        project.compose("build")
        _interrupt_first_start(project)
        _start(project)
        _check_quiet_logs(project)
        api = Api(Client(f"http://127.0.0.1:{port}", connections=1))
        administrator = _set_up(project, api)
        volunteer = _register(administrator, "13857300002")
        reader_settings = event_reader.add(project)
        earned = _work_a_shift(project, administrator, volunteer)
        backup = _back_up(project)
        _check_secrets_download(project, administrator, backup)
        latecomer = _register(administrator, "13857300003")
        with (project.folder / ".env").open("a") as settings:  # for the next start
            settings.write(_GOVERNMENT_CLOUD)
        _go_back(project, backup)
        volunteer = User(api, volunteer.phone, volunteer.password)
        restored = actions.list_credits(volunteer)
        assert restored == earned, (restored, earned)
        sign_in = {"phone": latecomer.phone, "password": latecomer.password}
        assert api.visitor.send("POST", "sessions", sign_in).status == 401
        project.operator("verify")
        event_reader.check_received(project, reader_settings, earned)
        _check_government_cloud(project, volunteer)


def _write_settings(project: Project, port: int) -> None:
    lines = [run("sh", project.folder / "deploy/docker/make_env.sh"), f"HTTP_PORT={port}"]
    lines += ["COMPOSE_PROFILES=https", "PUBLIC_URL=https://localhost", "TRUSTED_PROXIES=0.0.0.0/0"]
    (project.folder / ".env").write_text("\n".join([*lines, ""]))


def _interrupt_first_start(project: Project) -> None:
    report("office: a first start, during which MongoDB is killed")
    project.compose("up", "--detach", "mongo")
    wait_for(lambda: "Waiting for connections" in project.logs("mongo"), "MongoDB")
    project.compose("kill", "mongo")


def _start(project: Project) -> None:
    project.compose("up", "--detach", "--wait", "--wait-timeout", "900")
    # Read once: the same authority must be in use after the containers are recreated.
    if not (authority := project.folder / "root.crt").exists():
        path = "/data/caddy/pki/authorities/local/root.crt"
        authority.write_text(project.inside("caddy", "cat", path))
    browser, url = _open_https(project)
    for service in SERVICES:
        browser.get(f"{url}/{service}/readyz").raise_for_status()


def _open_https(project: Project) -> tuple[requests.Session, str]:
    """Return a session that trusts Caddy's authority, and the site's URL."""
    session = requests.Session()
    session.trust_env, session.verify = False, str(project.folder / "root.crt")
    port = project.compose("port", "caddy", "443").rpartition(":")[2]
    return session, f"https://localhost:{port}"


def _check_quiet_logs(project: Project) -> None:
    broker = project.logs("rabbitmq")
    assert "[error]" not in broker, broker
    for line in project.logs(*(f"{service}-worker" for service in SERVICES)).splitlines():
        assert line.startswith("{"), line
        assert json.loads(line)["level"] != "error", line


def _set_up(project: Project, api: Api) -> User:
    report("office: set-up over HTTPS")
    user = User(api, "13857300001", secrets.token_hex(12))
    browser, url = _open_https(project)
    link = project.inside("volunteers-worker", "kindhours", "setup-link")
    page = browser.get(link.replace("https://localhost", url))
    hidden = BeautifulSoup(page.text, "html.parser").select(
        "main input[type=hidden], main input[name=consent_version]"
    )
    form = {str(field["name"]): str(field.get("value", "")) for field in hidden}
    form |= {"federation": "海宁市妇联", "level": "county", "code": _DISTRICT}
    form |= {"name": "王丽", "sex": "female", "birth_date": "1979-03-08", "phone": user.phone}
    form |= {"password": user.password, "password_again": user.password}
    answer = browser.post(page.url, form, allow_redirects=False)
    assert answer.is_redirect, BeautifulSoup(answer.text, "html.parser").get_text(" ", strip=True)
    return user


def _register(administrator: User, phone: str) -> User:
    user, born = User(administrator.api, phone, secrets.token_hex(12)), date(1962, 5, 4)
    number = people.identity_number(_DISTRICT, born, "female", Random(phone))
    name = people.NameGenerator(Random(phone)).next("female")
    profile = people.build_profile(name, "female", born, number, _DISTRICT)
    actions.register(user, profile, administrator.get("volunteers/me")["organisation_id"])
    return user


def _work_a_shift(project: Project, organiser: User, volunteer: User) -> list[JsonDict]:
    """Earn hours by the real clock, while containers are killed, and return the credits."""
    report("office: publishing, signing up and checking in")
    start = (datetime.now(UTC) + timedelta(minutes=2)).replace(second=0, microsecond=0)
    activity = {
        "title": "敬老院包粽子",
        "kind": "助老",
        "description": "陪老人包粽子、聊天。",
        "risks": "无特殊风险",
        "address": "许村镇敬老院",
        "organisation_id": organiser.get("volunteers/me")["organisation_id"],
        "shifts": [actions.build_shift(start, 2, [{"name": "队员", "places": 20}])],
    }
    draft = _post_when_known(organiser, "activities", activity)
    [shift] = actions.transition_activity(organiser, draft, "publish")["shifts"]
    _post_when_known(volunteer, f"shifts/{shift['shift_id']}/sign-ups", {})
    code = f"shifts/{shift['shift_id']}/code"
    volunteer.post("check-ins", {"token": organiser.get(code)["url"]})
    end = max(start, datetime.now(UTC)) + timedelta(seconds=65)
    _exchange_addresses(project, volunteer.api.client)
    report("office: checking out while the hours worker is dead")
    project.compose("kill", "hours-worker")
    time.sleep(max(0, (end - datetime.now(UTC)).total_seconds()))
    volunteer.post("check-outs", {"token": organiser.get(code)["url"]})
    run("docker", "start", project.container("hours-worker"))
    wait_for(
        lambda: any(credit["notice_until"] for credit in actions.list_credits(volunteer)),
        "the hours, on public notice",
        seconds=180,
    )
    earned = actions.list_credits(volunteer)
    assert len(earned) == 1, earned
    return earned


def _post_when_known(user: User, path: str, body: JsonDict) -> JsonDict:
    """Repeat a request until the activities service has heard of the new office and user."""
    deadline = time.monotonic() + 60
    while (
        not (response := user.send("POST", path, body, keyed=False)).ok
        and time.monotonic() < deadline
    ):
        time.sleep(1)
    return response.checked(path)


def _exchange_addresses(project: Project, client: Client) -> None:
    report("office: two web containers are killed and come back at other addresses")
    before = {name: project.address(name) for name in ("activities-web", "hours-web")}
    project.compose("kill", *before)
    # The engine hands out the lowest free address, so start the higher one first.
    for name in sorted(before, key=lambda name: ip_address(before[name]), reverse=True):
        run("docker", "start", project.container(name))
    assert {name: project.address(name) for name in before} != before
    wait_for(
        lambda: all(client.send("GET", f"/{name}/readyz").ok for name in SERVICES),
        "nginx following the new addresses",
    )


def _back_up(project: Project) -> str:
    """Make a backup in the volume and return its path."""
    report("office: a backup, and the administrator's secrets file")
    project.inside("watch", "kindhours", "backup", "--nightly")
    return max(project.inside("watch", "find", _BACKUPS, "-name", "*.kindhours").split())


def _check_secrets_download(project: Project, administrator: User, backup: str) -> None:
    """The download, opened with a backup, must hold the keys of the .env."""
    request = ("POST", "checklist/secrets-file", {"password": administrator.password})
    wait_for(
        lambda: administrator.send(*request, keyed=False).status != 409, "the file", seconds=180
    )
    download = project.folder / "kindhours-secrets.txt"
    download.write_text(administrator.send(*request, keyed=False).checked("download")["content"])
    with download.open() as file:
        unsealed = project.operator("secrets", "unseal", "-", backup, stdin=file)
    saved, settings = (
        dotenv_values(stream=StringIO(unsealed)),
        dotenv_values(project.folder / ".env"),
    )
    for name in ("BACKUP_KEYS", *DATA_KEYS):
        assert saved[name] == settings[name], name


def _go_back(project: Project, backup: str) -> None:
    """Follow "Go back to a backup" in docs/operate/backup.md."""
    report("office: going back to the backup")
    project.operator("restore", "--check", backup)
    project.compose("down")
    with pytest.raises(CommandFailed, match=r"(?s)more collections.*--replace"):
        project.operator("restore", backup)
    name = project.container("restore")
    restore = ("restore", "--replace", "--live", backup)
    project.compose("run", "--detach", "-T", "--name", name, "operator", *restore)

    def has_prompted() -> bool:
        output = run("docker", "logs", name)
        assert "start the services now" in output or project.inspect("restore")["State"]["Running"]
        return "start the services now" in output

    try:
        wait_for(has_prompted, "the restore", seconds=600)
        _start(project)
        assert run("docker", "wait", name) == "0"
    finally:
        subprocess.run(["docker", "logs", "--tail=8", name], check=False)
        run("docker", "rm", "--force", name)


def _check_government_cloud(project: Project, volunteer: User) -> None:
    report("office: a dead proxy is named, and request logs reach their volume")
    with pytest.raises(CommandFailed, match="proxy does not answer"):
        project.operator("doctor")
    read = ("find", "/var/log/kindhours", "-type", "f", "-exec", "zcat", "-f", "{}", ";")
    wait_for(lambda: volunteer.volunteer_id in project.inside("watch", *read), "the request log")
