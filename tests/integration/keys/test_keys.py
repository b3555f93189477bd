"""``kindhours keys``: rotating a key keeps all data readable and signs nobody out.

``run(*arguments, **environment)`` runs the command as the operator; without arguments it shows each
key's status. Each ``rotate KEY`` takes the rotation's next step, and ``renew`` re-encrypts the
stored records with the newest keys. A key setting lists its versions as "2:new,1:old".
``CODE_SECRET`` signs check-in codes. The time of run.json says when the services last started.
"""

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
from services.hours.oversight.ledger_audit.store.keys import Keys as SigningKeys
from services.notifications.channels.domain.channels import EMAIL
from services.notifications.channels.store.configuration import ChangeStamp, ChannelSettings
from services.notifications.settings import Mail, NotificationSettings
from services.registers.store import Store as RegistersStore
from services.volunteers.core.people.domain.documents import IdentityDocument
from services.volunteers.core.people.store.encryption import Vault
from shared.contracts.catalogue import SERVICES
from shared.replicas.left_off_names import COLLECTION
from shared.replicas.sealed_digests import Digests, open_digests, seal
from shared.security.auth import Identity
from shared.security.common_keys import derive_ring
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
        for service in SERVICES:
            client.drop_database(f"kindhours_{service}")


@pytest.fixture
def secrets(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Callable[[], dict[str, str]]:
    """Return a function that reads the installation's current secrets.json."""
    monkeypatch.setattr(secret_store, "STATE", tmp_path)
    monkeypatch.setattr(secret_store, "_FILE", tmp_path / "secrets.json")
    keys.load_or_generate(tmp_path)
    return lambda: dict(json.loads((tmp_path / "secrets.json").read_text()))


@pytest.fixture
def run(mongo_uri: str) -> Run:
    def invoke(*arguments: str, **env: str) -> Result:
        environment = {
            "MONGO_URI": mongo_uri,
            "AMQP_URI": "amqp://127.0.0.1",
            "COLUMNS": "200",
            **env,
        }
        return CliRunner().invoke(main, ["keys", *arguments], env=environment)

    return invoke


def vault(secret_values: dict[str, str]) -> Vault:
    return Vault(
        parse_keys(secret_values["IDENTITY_KEYS"]), parse_keys(secret_values["BLIND_INDEX_KEYS"])
    )


def store_encrypted_data(
    client: MongoClient[dict[str, Any]], secret_values: dict[str, str]
) -> None:
    """Store encrypted identity numbers, a signing key and a mail password."""
    encrypted = {
        person_id: vault(secret_values).seal(document_of(person_id), person_id)
        for person_id in PEOPLE
    }
    rows = [{"_id": person_id, "identity": identity} for person_id, identity in encrypted.items()]
    client["kindhours_volunteers"]["people"].insert_many(rows)
    SigningKeys(client["kindhours_hours"], parse_keys(secret_values["HOURS_KEYS_MASTER"])).signer(
        "o"
    )
    sending = channel_settings(client, secret_values)
    sending.save(sending.get_record(EMAIL), MAIL, {"password": "letters"}, ChangeStamp("v2", NOW))


def channel_settings(
    client: MongoClient[dict[str, Any]], secret_values: dict[str, str]
) -> ChannelSettings:
    service_settings = NotificationSettings(keys=parse_keys(secret_values["SENDING_KEYS"]))
    return ChannelSettings(client["kindhours_notifications"], service_settings)


def case_key(client, secret_values):
    """Return the data key of a confidential case, which ``CASE_KEYS`` encrypts."""
    store = RegistersStore(client["kindhours_registers"], parse_keys(secret_values["CASE_KEYS"]))
    return store.data_keys.get_or_create("case")


def document_of(person: str) -> IdentityDocument:
    """Return the identity document (a passport) of the person with this id."""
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
def test_key_rotates_in_two_steps_without_data_loss(
    run: Run,
    secrets: Callable[[], dict[str, str]],
    databases: MongoClient[dict[str, Any]],
    key: str,
    setting: str,
) -> None:
    first, first_case_key = secrets()[setting], case_key(databases, secrets())
    store_encrypted_data(databases, secrets())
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
    decrypted = {
        entry["_id"]: vault(secrets()).decrypt(entry["identity"], entry["_id"]) for entry in people
    }
    assert decrypted == {entry: document_of(entry) for entry in PEOPLE}
    master = parse_keys(secrets()["HOURS_KEYS_MASTER"])
    assert SigningKeys(databases["kindhours_hours"], master).signer("o")
    mail = channel_settings(databases, secrets()).get_config(EMAIL)
    assert isinstance(mail, Mail)
    assert mail.password == "letters"
    assert case_key(databases, secrets()) == first_case_key


def test_rotation_waits_until_services_have_loaded_the_new_key(
    run: Run, secrets: Callable[[], dict[str, str]], tmp_path: Path, request: pytest.FixtureRequest
) -> None:
    request.addfinalizer(run_file.lock(tmp_path).close)  # the services run
    (tmp_path / "run.json").write_text("{}")
    os.utime(tmp_path / "run.json", (1, 1))
    run("rotate", "tokens")
    assert run("rotate", "identity").exit_code == 0, "a key's first step needs no restart"
    for arguments in (["rotate", "tokens"], ["rotate", "identity"], ["renew"]):
        assert "have not loaded the changed keys" in run(*arguments).output
    (tmp_path / "run.json").touch()
    assert run("rotate", "tokens").exit_code == 0


def test_missing_key_is_reported(
    run: Run, secrets: Callable[[], dict[str, str]], databases: MongoClient[dict[str, Any]]
) -> None:
    store_encrypted_data(databases, secrets())
    other = f"2:{keys.new_key()}"
    result = run(IDENTITY_KEYS=other)
    assert (result.exit_code, "older versions of IDENTITY_KEYS: restore" in result.output) == (
        1,
        True,
    )
    assert (
        "IDENTITY_KEYS has no version 1: restore the key"
        in run("renew", IDENTITY_KEYS=other).output
    )


def test_nobody_is_signed_out_while_the_token_key_is_changed(
    run: Run, secrets: Callable[[], dict[str, str]], databases: MongoClient[dict[str, Any]]
) -> None:
    """Services restart one by one, so the keys of adjacent steps must work together."""
    identity = Identity("v" * 24, "1")
    steps = [secrets()]
    for _ in range(3):
        assert run("rotate", "tokens").exit_code == 0
        steps.append(secrets())
    for before, after in pairwise(steps):
        for signer, reader in ((before, after), (after, before)):
            token = sign(identity, signer["TOKEN_PRIVATE_KEY"], at=NOW, minutes=15)
            assert verify(token, reader["TOKEN_PUBLIC_KEY"], NOW) == identity
    token = sign(identity, steps[0]["TOKEN_PRIVATE_KEY"], at=NOW, minutes=15)
    with pytest.raises(NotSignedIn):
        verify(token, steps[-1]["TOKEN_PUBLIC_KEY"], NOW)


def test_previous_code_secret_stays_valid_for_two_days(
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


def test_rotation_prints_new_values_for_secrets_set_in_the_environment(
    run: Run, secrets: Callable[[], dict[str, str]], databases: MongoClient[dict[str, Any]]
) -> None:
    environment = {name: secrets()[name] for name in ("TOKEN_PUBLIC_KEY", "TOKEN_PRIVATE_KEY")}
    before = secrets()
    printed = run("rotate", "tokens", **environment).stdout.splitlines()
    assert [line.partition("=")[0] for line in printed] == [
        "TOKEN_PUBLIC_KEY",
        "TOKEN_PRIVATE_KEY_NEXT",
    ]
    both = printed[0].partition("=")[2].strip('"').replace("\\n", "\n")
    assert both.startswith(environment["TOKEN_PUBLIC_KEY"])
    assert secrets() == before


def test_erased_names_stay_hidden_through_a_rotation(
    run: Run, secrets: Callable[[], dict[str, str]], databases: MongoClient[dict[str, Any]]
) -> None:
    digests = Digests(frozenset(), frozenset({"3:0123456789abcdef"}))
    sealed = seal(digests, derive_ring(parse_keys(secrets()["BLIND_INDEX_KEYS"])))
    owner, replica = (
        databases[f"kindhours_{name}"][COLLECTION] for name in ("activities", "hours")
    )
    for rows in (owner, replica):
        rows.insert_one({"_id": "her", "volunteer_ids": [], "sealed_digests": [sealed]})
    run("rotate", "index")
    assert "re-encrypted: 1" in run("renew").output
    assert "still using an older key" in run("rotate", "index").output
    [renewed] = owner.find()
    assert renewed["outbox"]
    replica.replace_one({}, renewed)  # as its event does
    assert "Rotation is done" in run("rotate", "index").output
    ring = derive_ring(parse_keys(secrets()["BLIND_INDEX_KEYS"]))
    assert open_digests(renewed["sealed_digests"], ring).digests == digests
