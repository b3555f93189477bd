"""The top administrator downloads the secrets, sealed so that only a backup opens them.

``service`` is the volunteers service. "root" administers the top organisation and "administrator"
a county. ``watch`` runs the monitoring step that prepares the file.
"""

from dataclasses import replace

import pytest
from click.testing import CliRunner

from deploy.backup import contents
from deploy.backup.encryption import EncryptingWriter
from deploy.commands import restore
from deploy.commands.secrets import unseal
from deploy.health.probes import Installation
from deploy.health.watcher import remind_of_secrets
from deploy.keys import secret_store
from deploy.keys.secrets_file import parse_secrets
from deploy.local import keys
from services.volunteers.core.accounts.operations.tokens import issue_tokens
from shared.health import stored_secrets
from shared.office.checklist import SECRETS_URL
from shared.settings import parse_keys
from tests.integration.volunteers.accounts.second_factor_helpers import (
    current_code,
    enable_second_factor,
)
from tests.integration.volunteers.browsing import browser_as, form_with
from tests.unit.volunteers.samples import PASSWORD

PATH = "/checklist/secrets-file"


@pytest.fixture(autouse=True)
def secrets(service, monkeypatch):
    values = {
        name: key for name, key in keys.generate().items() if name in secret_store.SECRET_NAMES
    }
    values["BACKUP_KEYS"] += f",2:{keys.new_key()}"
    for name, value in values.items():
        monkeypatch.setenv(name, value)
    watch(service)
    return values


def watch(service):
    remind_of_secrets(Installation(lambda _: service.store.database, service.clock.now))


def download(service, as_="root", **body):
    return service.call("POST", PATH, as_, json={"password": PASSWORD, **body})


def count_logged(service):
    return service.store.database["accesses"].count_documents({"what": "secrets_file"})


def write_backup(path, backup_keys, at):
    with path.open("wb") as out:
        writer = EncryptingWriter(out, parse_keys(backup_keys))
        writer.write(contents.encode_manifest(contents.Manifest(at, [], 0, {})))
        writer.write(contents.encode_trailer(0), last=True)
    return str(path)


def test_the_file_opens_only_with_a_backup_and_signs_nobody_in(service, secrets, tmp_path):
    form = form_with(browser_as(service, "root").get(SECRETS_URL), "password")
    form["password"] = PASSWORD
    response, file, run = form.submit(status=200), tmp_path / "file", CliRunner().invoke
    assert (response.headers["Cache-Control"], count_logged(service)) == ("no-store", 1)
    assert not any(value[2:] in response.text for value in secrets.values())
    file.write_bytes(response.body.replace(b"\n", b"\r\n"))  # as Notepad saves it
    for key in secrets["BACKUP_KEYS"].split(","):
        backup = write_backup(tmp_path / "backup", key, service.clock.now)
        arguments = ["--check", "--secrets", str(file), backup]
        assert "intact" in run(restore.command, arguments, env={"BACKUP_KEYS": None}).output
    opened = parse_secrets(run(unseal, [str(file), backup]).stdout_bytes)
    replaced = {name for name in secrets if opened[name] != secrets[name]}
    assert replaced == {"TOKEN_PRIVATE_KEY", "TOKEN_PUBLIC_KEY"}

    foreign = write_backup(tmp_path / "foreign", f"2:{keys.new_key()}", service.clock.now)
    assert "does not fit" in run(unseal, [str(file), foreign]).output
    file.write_text("sealed-1 AAAA\nsealed-1 A")
    assert "does not fit" in run(unseal, [str(file), backup]).output


def test_a_session_is_not_enough_and_guesses_are_throttled(service):
    statuses = [download(service, password="a guess").status_code for _ in range(8)]
    assert (statuses[0], statuses[-1], count_logged(service)) == (422, 429, 0)


def test_the_second_factor_is_asked_for(service):
    headers, secret = service.signed_in("root"), enable_second_factor(service, "root")
    service.clock.advance(seconds=60)
    without = {"password": PASSWORD}
    body = without | {"one_time_code": current_code(service, secret)}
    sent = [service.call("POST", PATH, headers=headers, json=row) for row in (without, body, body)]
    assert [response.status_code for response in sent] == [422, 200, 422]


def test_branch_administrators_phone_sessions_wechat_and_the_example_get_nothing(
    service, monkeypatch
):
    context, root = service.context, service.person("root")
    assert download(service, "administrator").status_code == 403
    tokens = issue_tokens(root, "a.b", context, service.clock.now, method="sms")
    headers = {"Authorization": f"Bearer {tokens.access_token}"}
    assert (
        service.call("POST", PATH, headers=headers, json={"password": PASSWORD}).status_code == 403
    )
    form = form_with(browser_as(service, "root").get(SECRETS_URL), "password")
    form["password"] = PASSWORD
    form.submit(headers={"User-Agent": "MicroMessenger"}, status=409)
    kernel = service.app.extensions["kindhours"]
    example = replace(kernel, settings=replace(kernel.settings, is_example=True))
    monkeypatch.setitem(service.app.extensions, "kindhours", example)
    assert download(service).json["type"] == "/problems/secrets-of-example"


@pytest.mark.parametrize(("by", "hours"), [("an administrator", 24), (stored_secrets.OPERATOR, 0)])
def test_a_confirmation_closes_the_download_until_a_key_changes(service, monkeypatch, by, hours):
    def state():
        watch(service)
        has_task = SECRETS_URL in service.call("GET", "/today/volunteers", "root").text
        return has_task, download(service).status_code

    assert state() == (True, 200)
    stored_secrets.confirm(service.store.database, by, service.clock.now)
    assert state() == (False, 200 if hours else 409)
    service.clock.advance(hours=hours)
    assert state() == (False, 409)
    assert "sealed-1" not in str([*service.store.database["bus_seen"].find()])
    monkeypatch.setenv("CASE_KEYS", f"2:{keys.new_key()}")
    assert state() == (True, 200)
