"""``kindhours import`` against a running web server and worker.

``run(*arguments)`` runs the command as a coordinator, whose own record is the one person stored at
the start. The ``volunteers`` fixture supplies the store and the worker's job. ``person_row(n)`` is
a woman's valid row, so 性别="男" (sex: male) contradicts her identity number.
"""

import socket
import threading
from collections.abc import Callable, Iterator
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
from click.testing import CliRunner, Result
from werkzeug.serving import make_server

import services.volunteers.wsgi
from deploy.admin import import_questions
from deploy.admin.api_client import Client
from deploy.commands.import_ import command
from services.volunteers.core.registration.operations.register import (
    Registration,
    register_volunteer,
)
from shared.settings import Settings
from shared.spreadsheets import write_csv
from tests.integration.imports.conftest import VOLUNTEER_SETTINGS, ImportClient
from tests.integration.imports.lists import HEADER, TOWN, card, person_row
from tests.support.contexts import make_context
from tests.support.tables import read_table

PHONE, PASSWORD = "13800000000", "horse battery 7 staple"
Run = Callable[..., Result]


@pytest.fixture
def run(
    volunteers: ImportClient,
    settings_for: Callable[[str], Settings],
    token_keys: tuple[str, str],
    clock: Any,
) -> Iterator[Run]:
    """Return a function that runs the command as a coordinator."""
    store, service_settings = (
        volunteers.store,
        replace(VOLUNTEER_SETTINGS, token_private_key=token_keys[0]),
    )
    registration = Registration(
        name="周雅静", sex="female", birth_date="1980-02-01", residence_code="310101",
        identity={"kind": "resident_card", "number": card(100)}, phone=PHONE,
        organisation_id=TOWN, consent_version="1", password=PASSWORD,
    )  # fmt: skip
    person = register_volunteer(
        registration, context=make_context(store=store, settings=service_settings, clock=clock)
    )
    grant = {"role": "coordinator", "organisation_id": TOWN, "organisation_path": f"/{TOWN}/"}
    grant |= {"by": None, "at": clock()}
    store.people.change_silently(person, {"grants": [grant]})
    settings = replace(settings_for("volunteers"), mongo_database=store.database.name)
    app = services.volunteers.wsgi.create(settings, clock=clock, own=service_settings)
    server = make_server("127.0.0.1", 0, app, threaded=True)
    ended = threading.Event()

    def work() -> None:
        while not ended.wait(0.1):
            volunteers.work()

    threads = [threading.Thread(target=target) for target in (server.serve_forever, work)]
    for thread in threads:
        thread.start()
    url = f"http://127.0.0.1:{server.server_port}"
    sign_in = ["--url", url, "--phone", PHONE, "--password", PASSWORD]
    yield lambda *arguments, **options: CliRunner().invoke(
        command, [*sign_in, *map(str, arguments)], **options
    )
    ended.set()
    server.shutdown()
    for thread in threads:
        thread.join()


def test_invalid_row_blocks_the_import_unless_valid_rows_are_accepted(
    run: Run, tmp_path: Path, volunteers: ImportClient
) -> None:
    file, sheet = tmp_path / "people.csv", tmp_path / "people-problems.xlsx"
    file.write_bytes(write_csv(HEADER, [person_row(2), person_row(4, 性别="男")]))
    refused = run("volunteers", file)
    assert refused.exit_code == 1
    assert "1 row would be imported, 0 already present, 1 rejected" in refused.output
    assert "nothing was written" in refused.output
    assert [row.cells["列 Column"] for row in read_table("x", sheet.read_bytes()).rows] == ["性别"]
    assert volunteers.store.people.collection.count_documents({}) == 1
    accepted = run("volunteers", file, "--accept-valid", "--problems", tmp_path / "wrong.csv")
    assert accepted.exit_code == 0, accepted.output
    assert "1 row imported" in accepted.output
    assert (tmp_path / "wrong.csv").read_bytes().startswith(b"\xef\xbb\xbf")
    assert "0 rows imported, 1 already present" in run("volunteers", file, "--accept-valid").output


def test_command_prints_a_question_and_asks_it_on_a_terminal(
    run: Run, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    file, saved = tmp_path / "people.csv", tmp_path / "answers.json"
    file.write_bytes(write_csv(HEADER, [person_row(2, 性别="女士们")]))
    refused = run("volunteers", file)
    assert refused.exit_code == 1
    assert '{"values": {"sex": {"女士们": "female"}}}' in refused.output
    monkeypatch.setattr(import_questions, "is_interactive", lambda: True)
    asked = run("volunteers", file, "--dry-run", "--save-mapping", saved, input="1\n")
    assert "1 row would be imported" in asked.output
    assert "1 row imported" in run("volunteers", file, "--mapping", saved).output


def test_dry_run_writes_nothing_and_the_template_downloads(
    run: Run, tmp_path: Path, volunteers: ImportClient
) -> None:
    file = tmp_path / "people.csv"
    file.write_bytes(write_csv(HEADER, [person_row(2)]))
    assert "1 row would be imported" in run("volunteers", file, "--dry-run").output
    assert volunteers.store.people.collection.count_documents({}) == 1
    assert run("template", "volunteers", tmp_path / "empty.xlsx").exit_code == 0
    assert (tmp_path / "empty.xlsx").read_bytes().startswith(b"PK")


def test_errors_are_reported_with_their_cause(run: Run, tmp_path: Path) -> None:
    file, mapping = tmp_path / "people.csv", tmp_path / "map.toml"
    file.write_bytes(b"\x89PNG\r\n\x1a\n\x00\x00\x00\rIHDR")
    assert "cannot be read: it is an image" in run("volunteers", file).output
    file.write_bytes(write_csv(HEADER, [person_row(2)]))
    mapping.write_text("[fields]\nname = '{NAME}'")
    for arguments, expected in (
        (["--mapping", mapping], "the table has no column NAME"),
        (["--organisation", "f" * 24], "organisation"),
    ):
        result = run("volunteers", file, *arguments)
        assert (result.exit_code, expected in result.output) == (1, True), result.output
    with socket.socket() as closed:  # bound but not listening, so connections are refused
        closed.bind(("127.0.0.1", 0))
        url = f"http://127.0.0.1:{closed.getsockname()[1]}"
        missing = CliRunner().invoke(
            command, ["--url", url, "--phone", "1", "--password", "x", "volunteers", str(file)]
        )
    assert "no valid Kindhours response" in missing.output


def test_an_expired_access_token_is_renewed(run, tmp_path, clock, monkeypatch):
    sign_in = Client.sign_in

    def sign_in_an_hour_ago(client):
        sign_in(client)
        clock.advance(hours=1)

    monkeypatch.setattr(Client, "sign_in", sign_in_an_hour_ago)
    result = run("template", "volunteers", tmp_path / "empty.xlsx")
    assert result.exit_code == 0, result.output


def test_a_proposal_stops_the_import_and_is_printed_with_its_answers(
    run: Run, tmp_path: Path
) -> None:
    file = tmp_path / "people.csv"
    file.write_bytes("姓名,同意,状态\n王芳,是,甲\n李梅,是,乙\n".encode())
    held = run("volunteers", file)
    assert (held.exit_code, "nothing was written: answer the questions" in held.output) == (1, True)
    mapping = tmp_path / "answers.json"
    mapping.write_text(held.output.split("Import them all: ")[1].splitlines()[0], encoding="utf-8")
    assert "2 rows imported" in run("volunteers", file, "--mapping", mapping).output


def test_command_asks_for_each_tick_on_a_terminal(
    run: Run, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    file, marks = tmp_path / "people.csv", {2: "甲", 4: "甲", 6: "乙"}
    file.write_bytes(write_csv((*HEADER, "状态"), [(*person_row(n), marks[n]) for n in marks]))
    monkeypatch.setattr(import_questions, "is_interactive", lambda: True)
    assert "2 rows imported" in run("volunteers", file, input="n\ny\n").output
