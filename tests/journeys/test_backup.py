"""A backup while people go home, the machine lost, and all of it on another one: exact."""

import os
import shutil
import signal
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from datetime import timedelta
from functools import partial
from pathlib import Path

import pytest
from click.testing import CliRunner

from deploy.cli import main
from deploy.commands import restore
from deploy.demo.temporary_stack import DemoStack
from deploy.keys import secret_store
from deploy.local.processes import Process
from deploy.verify.verifier import Evidence
from tests.journeys.road import MINUTES, Road

PEOPLE = 20
FIRST = 9_000
"""Numbers that no other test gives its people."""


def move_to(folder: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """The commands are typed on the machine that has its data here."""
    monkeypatch.setattr(secret_store, "_FILE", folder / "secrets.json")
    for module in (secret_store, restore):
        monkeypatch.setattr(module, "STATE", folder)


def typed(*words: str, **env: str) -> str:
    """What a command says when it goes well."""
    ended = CliRunner().invoke(main, words, env=env)
    assert ended.exit_code == 0, ended.output
    return ended.output


def all_there(theatre: DemoStack) -> tuple[list[Road], str]:
    """People who checked in to a shift that is over by now, and its id."""
    roads = [Road(theatre, FIRST + number) for number in range(PEOPLE)]
    shift_id = roads[0].publish()["shifts"][0]["shift_id"]
    for road in roads:
        road.register()
        road.sign_up(shift_id)
    theatre.stage.clock.move_to(theatre.stage.clock.now() + timedelta(hours=1))
    for road in roads:
        road.check_in(shift_id)
    theatre.stage.clock.move_to(theatre.stage.clock.now() + timedelta(minutes=MINUTES))
    return roads, shift_id


@contextmanager
def standing_still(process: Process) -> Iterator[None]:
    """It takes nothing meanwhile: what it hears is on its way."""
    os.kill(process.pid, signal.SIGSTOP)
    try:
        yield
    finally:
        os.kill(process.pid, signal.SIGCONT)


def test_what_was_answered_before_the_backup_is_on_the_new_machine(
    theatre: DemoStack, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    file = tmp_path / "night.kindhours"
    roads, shift_id = all_there(theatre)
    move_to(theatre.stack.folder, monkeypatch)
    bank = theatre.stack.process("hours.worker")
    with standing_still(bank), ThreadPoolExecutor(2) as hands:
        leaving = [hands.submit(road.check_out, shift_id) for road in roads]
        leaving[PEOPLE // 4].result()
        answered = {one.result()["attendance_id"] for one in leaving if one.done()}
        run = theatre.stack.run
        typed("backup", str(file), MONGO_URI=run.mongo_uri, AMQP_URI=run.amqp_uri)
    new = tmp_path / "new"
    new.mkdir()
    shutil.copy(theatre.stack.folder / "secrets.json", new)
    move_to(new, monkeypatch)
    monkeypatch.setattr(restore, "Evidence", partial(Evidence, answered))
    said = typed("restore", str(file), KINDHOURS_CLOCK_FILE=str(theatre.stage.clock.path))
    assert said.count("✓") == 8, said
