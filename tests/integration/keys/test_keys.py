"""``kindhours keys``: a key is changed, all data stays readable and nobody is signed out."""

import json
import os
from collections.abc import Callable, Iterator
from datetime import UTC, datetime
from itertools import pairwise
from pathlib import Path
from typing import Any

import pytest
from click.testing import CliRunner, Result
from pymongo import MongoClient

from deploy.cli import main
from deploy.keys import secret_store
from deploy.local import keys, run_file
from services.hours.certificates.store.keys import Keys as SigningKeys
from services.notifications.channels.domain.channels import EMAIL
from services.notifications.channels.store.configuration import ChangeStamp, ChannelSettings
from services.notifications.settings import Mail, NotificationSettings
from services.registers.store import Store as RegistersStore
from services.volunteers.people.domain.documents import IdentityDocument
from services.volunteers.people.store.encryption import Vault
from shared.security.auth import Identity
from shared.security.tokens import NotSignedIn, sign, verify
from shared.settings import parse_keys

Run = Callable[..., Result]
PEOPLE = [f"{number:024x}" for number in range(5)]
MAIL = {"host": "mail", "port": 25, "sender": "h@example.org", "user": "h", "security": "none"}
NOW = datetime(2026, 11, 21, 1, tzinfo=UTC)


@pytest.fixture
def databases(mongo_uri: str) -> Iterator[MongoClient[dict[str, Any]]]:
    with MongoClient[dict[str, Any]](mongo_uri) as client:
        yield client
        for service in ("volunteers", "hours", "notifications", "registers"):
            client.drop_database(f"kindhours_{service}")


@pytest.fixture
def secrets(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Callable[[], dict[str, str]]:
    """The secrets.json of an installation, as it is when called."""
    monkeypatch.setattr(secret_store, "STATE", tmp_path)
    monkeypatch.setattr(secret_store, "_FILE", tmp_path / "secrets.json")
    keys.load_or_generate(tmp_path)
    return lambda: dict(json.loads((tmp_path / "secrets.json").read_text()))


@pytest.fixture
def run(mongo_uri: str) -> Run:
    def invoke(*words: str, **env: str) -> Result:
        given = {"MONGO_URI": mongo_uri, "AMQP_URI": "amqp://127.0.0.1", "COLUMNS": "200", **env}
        return CliRunner().invoke(main, ["keys", *words], env=given)

    return invoke


def vault(known: dict[str, str]) -> Vault:
    return Vault(parse_keys(known["IDENTITY_KEYS"]), parse_keys(known["BLIND_INDEX_KEYS"]))


def register(client: MongoClient[dict[str, Any]], known: dict[str, str]) -> None:
    """People whose numbers are sealed, and an organisation that signs."""
    sealed = {one: vault(known).seal(document_of(one), one) for one in PEOPLE}
    rows = [{"_id": one, "identity": identity} for one, identity in sealed.items()]
    client["kindhours_volunteers"]["people"].insert_many(rows)
    SigningKeys(client["kindhours_hours"], parse_keys(known["HOURS_KEYS_MASTER"])).signer("o")
    sending = sending_of(client, known)
    sending.save(sending.get_record(EMAIL), MAIL, {"password": "letters"}, ChangeStamp("v2", NOW))


def sending_of(client: MongoClient[dict[str, Any]], known: dict[str, str]) -> ChannelSettings:
    own = NotificationSettings(keys=parse_keys(known["SENDING_KEYS"]))
    return ChannelSettings(client["kindhours_notifications"], own)


def case_key(client, known):
    store = RegistersStore(client["kindhours_registers"], parse_keys(known["CASE_KEYS"]))
    return store.data_keys.get_or_create("case")


def document_of(person: str) -> IdentityDocument:
    return IdentityDocument("passport", "CN", f"E{person}")


@pytest.mark.parametrize(
    ("key", "setting"),
    [
        ("identity", "IDENTITY_KEYS"),
        ("index", "BLIND_INDEX_KEYS"),
        ("certificates", "HOURS_KEYS_MASTER"),
        ("sending", "SENDING_KEYS"),
        ("cases", "CASE_KEYS"),
    ],
)
def test_a_key_is_changed_in_two_steps_and_nothing_is_lost(
    run: Run,
    secrets: Callable[[], dict[str, str]],
    databases: MongoClient[dict[str, Any]],
    key: str,
    setting: str,
) -> None:
    first, first_case_key = secrets()[setting], case_key(databases, secrets())
    register(databases, secrets())
    assert "Restart all services. Then run `kindhours keys renew`" in run("rotate", key).output
    assert secrets()[setting].endswith("," + first)
    assert f"{5 if key in ('identity', 'index') else 1} to re-encrypt" in run().output
    early = run("rotate", key)
    assert (early.exit_code, "still using an older key" in early.output) == (1, True)
    assert "records re-encrypted" in run("renew").output
    assert "done: rotate removes the old key" in run().output
    assert "Rotation is done" in run("rotate", key).output
    assert parse_keys(secrets()[setting]).keys() == {2}
    assert run().exit_code == 0
    people = databases["kindhours_volunteers"]["people"].find()
    found = {one["_id"]: vault(secrets()).decrypt(one["identity"], one["_id"]) for one in people}
    assert found == {one: document_of(one) for one in PEOPLE}
    master = parse_keys(secrets()["HOURS_KEYS_MASTER"])
    assert SigningKeys(databases["kindhours_hours"], master).signer("o")
    mail = sending_of(databases, secrets()).get_config(EMAIL)
    assert isinstance(mail, Mail)
    assert mail.password == "letters"
    assert case_key(databases, secrets()) == first_case_key


def test_nothing_is_sealed_with_a_key_that_the_services_do_not_know_yet(
    run: Run, secrets: Callable[[], dict[str, str]], tmp_path: Path, request: pytest.FixtureRequest
) -> None:
    request.addfinalizer(run_file.lock(tmp_path).close)  # the services run
    (tmp_path / "run.json").write_text("{}")
    os.utime(tmp_path / "run.json", (1, 1))
    run("rotate", "tokens")
    assert run("rotate", "identity").exit_code == 0, "the first step of each key needs no start"
    for words in (["rotate", "tokens"], ["rotate", "identity"], ["renew"]):
        assert "have not loaded the changed keys" in run(*words).output
    (tmp_path / "run.json").touch()
    assert run("rotate", "tokens").exit_code == 0


def test_a_key_that_is_missing_is_told(
    run: Run, secrets: Callable[[], dict[str, str]], databases: MongoClient[dict[str, Any]]
) -> None:
    register(databases, secrets())
    other = f"2:{keys.new_key()}"
    told = run(IDENTITY_KEYS=other)
    assert (told.exit_code, "older versions of IDENTITY_KEYS: restore" in told.output) == (1, True)
    assert (
        "IDENTITY_KEYS has no version 1: restore the key"
        in run("renew", IDENTITY_KEYS=other).output
    )


def test_nobody_is_signed_out_while_the_token_key_is_changed(
    run: Run, secrets: Callable[[], dict[str, str]], databases: MongoClient[dict[str, Any]]
) -> None:
    """Services start again one after the other: those of a step and of the next live together."""
    her = Identity("v" * 24, "1")
    steps = [secrets()]
    for _ in range(3):
        assert run("rotate", "tokens").exit_code == 0
        steps.append(secrets())
    for before, after in pairwise(steps):
        for signer, reader in ((before, after), (after, before)):
            token = sign(her, signer["TOKEN_PRIVATE_KEY"], at=NOW, minutes=15)
            assert verify(token, reader["TOKEN_PUBLIC_KEY"], NOW) == her
    token = sign(her, steps[0]["TOKEN_PRIVATE_KEY"], at=NOW, minutes=15)
    with pytest.raises(NotSignedIn):
        verify(token, steps[-1]["TOKEN_PUBLIC_KEY"], NOW)


def test_the_codes_of_before_hold_for_two_days(
    run: Run, secrets: Callable[[], dict[str, str]], databases: MongoClient[dict[str, Any]]
) -> None:
    first = secrets()["CODE_SECRET"]
    run("rotate", "codes")
    assert (secrets()["CODE_SECRET_BEFORE"], secrets()["CODE_SECRET"] != first) == (first, True)
    assert "rotating" in run().output
    early = run("rotate", "codes")
    assert (early.exit_code, "try again on 20" in early.output) == (1, True)
    assert secrets()["CODE_SECRET_BEFORE"] == first
    for secret in ("2026-01-02.new", "3f of her own"):
        later = run("rotate", "codes", CODE_SECRET=secret, CODE_SECRET_BEFORE="old")
        assert later.stdout.splitlines() == ["CODE_SECRET_BEFORE="]


def test_where_the_secrets_lie_in_an_env_its_lines_are_printed(
    run: Run, secrets: Callable[[], dict[str, str]], databases: MongoClient[dict[str, Any]]
) -> None:
    given = {name: secrets()[name] for name in ("TOKEN_PUBLIC_KEY", "TOKEN_PRIVATE_KEY")}
    before = secrets()
    printed = run("rotate", "tokens", **given).stdout.splitlines()
    assert [line.partition("=")[0] for line in printed] == [
        "TOKEN_PUBLIC_KEY",
        "TOKEN_PRIVATE_KEY_NEXT",
    ]
    both = printed[0].partition("=")[2].strip('"').replace("\\n", "\n")
    assert both.startswith(given["TOKEN_PUBLIC_KEY"])
    assert secrets() == before
