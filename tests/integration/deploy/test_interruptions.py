"""Whichever command is interrupted, and whichever comes next, the office's records stay.

Each step is named by what the command prints when it begins. tests/unit/deploy/
test_upgrade_data_copy.py cuts an upgrade off at every single change of a file.
"""

import json
import shutil
import signal
from contextlib import suppress
from pathlib import Path

import psutil
import pytest

from deploy.county.waiting import wait_for
from deploy.data_folder import contents, removal
from deploy.example import manifest_file, saved_records
from deploy.example.manifest_file import ExampleManifest
from deploy.folder_preparation import prepare_for_start
from deploy.install import data_copy
from deploy.local import run_file
from shared.storage.client import PrimaryClient
from tests.integration.deploy.example_helpers import read_until, run_command

pytestmark = [pytest.mark.system, pytest.mark.timeout(900)]
ADMINISTRATOR = "何桂英"
OFFICE = {"federation": "桐乡市妇联", "level": "county", "code": "330483", "name": ADMINISTRATOR}
OFFICE |= {"phone": "13900002222", "identity": "11010519491231002X"}
LOADED = "the backup is loaded"


def finish(folder, *words):
    with run_command(folder, *words) as command:
        return command.communicate()[0]


def cut_off(folder, step, *words):
    """Kill the command and all its processes at this step, as a power cut does."""
    with run_command(folder, *words) as command:
        read_until(command, step)
        launcher = psutil.Process(command.pid)
        launcher.suspend()
        family = [launcher, *launcher.children(recursive=True)]
        for member in family:
            with suppress(psutil.NoSuchProcess):
                member.kill()


def start_and_stop(folder, *options):
    """Return what a start prints."""
    lines = []
    with run_command(folder, "run", *options) as run:
        for line in run.stdout:
            lines.append(line)
            if "Press Ctrl-C" in line:
                run.send_signal(signal.SIGINT)
    return "".join(lines)


def people_in(folder):
    with run_file.lock(folder), contents.open_stopped(folder) as client:
        return client.kindhours_volunteers.people.distinct("name")


@pytest.fixture(scope="module")
def office(tmp_path_factory):
    """A stopped office with one nightly backup."""
    folder = tmp_path_factory.mktemp("office")
    with run_command(folder, "run", FIRST_OFFICE=json.dumps(OFFICE)) as run:
        try:
            read_until(run, "Press Ctrl-C")
            wait_for(lambda: [*folder.glob("backups/*.kindhours")], "a backup", seconds=200)
        finally:
            run.send_signal(signal.SIGINT)
            run.communicate()
    return folder


@pytest.fixture
def restoring(office):
    [backup] = office.glob("backups/*.kindhours")
    return "restore", "--verify=later", f"--secrets={office / 'secrets.json'}", str(backup)


@pytest.fixture
def folder(tmp_path):
    yield tmp_path / "data"
    shutil.rmtree(tmp_path / "data")


def test_other_users_cannot_read_the_queues_or_logs(office):
    assert [(office / name).stat().st_mode & 0o077 for name in ("rabbitmq", "logs")] == [0, 0]


@pytest.mark.parametrize(
    ("example_step", "restore_step"),
    [
        ("starting MongoDB", "starting the services"),
        ("starting the services", "starting MongoDB"),
        ("step 2 of 7", LOADED),
    ],
)
def test_an_office_restored_between_interruptions_outlives_every_command(
    folder, restoring, example_step, restore_step
):
    cut_off(folder, example_step, "run")
    cut_off(folder, restore_step, *restoring)
    if restore_step == "starting MongoDB":
        assert LOADED in finish(folder, *restoring)
    assert "no example data" in finish(folder, "example", "remove")
    assert "not empty" in finish(folder, *restoring)
    assert "the databases of 桐乡市妇联 (people: 1," in finish(folder, "delete-data")
    data_copy.save(folder)  # an upgrade that gets no further
    assert "This installation is set up" in start_and_stop(folder, "--setup")
    assert people_in(folder) == [ADMINISTRATOR]
    assert not [*folder.glob("set-aside/*/mongo")]  # an unfinished example is simply deleted


def test_a_half_loaded_backup_is_not_served_and_is_loaded_again(folder, restoring, tmp_path):
    *options, backup = restoring
    half = tmp_path / "half.kindhours"
    half.write_bytes(Path(backup).read_bytes()[:-10])
    assert "truncated" in finish(folder, *options, str(half))
    assert "restore" in start_and_stop(folder).splitlines()[-1]
    assert LOADED in finish(folder, *restoring)
    assert people_in(folder) == [ADMINISTRATOR]


def test_a_restore_sets_an_unused_trial_aside(folder, restoring):
    start_and_stop(folder, "--no-example")
    assert "Earlier data is set aside" in finish(folder, *restoring)
    assert people_in(folder) == [ADMINISTRATOR]
    [trial] = removal.list_set_aside(folder)
    assert len(people_in(trial)) == 4


def test_a_trial_with_real_people_is_an_office_once_restored_elsewhere(folder, tmp_path):
    trial, backup = tmp_path / "trial", tmp_path / "trial.kindhours"
    with run_command(trial, "run", "--no-example") as run:
        try:
            read_until(run, "Press Ctrl-C")
            with PrimaryClient(run_file.read(trial).mongo_uri) as client:
                rename = {"$set": {"name": ADMINISTRATOR}}
                client.kindhours_volunteers.people.update_one({"grants": []}, rename)
            finish(trial, "backup", str(backup))
        finally:
            run.send_signal(signal.SIGINT)
            run.communicate()
    secrets = f"--secrets={trial / 'secrets.json'}"
    assert LOADED in finish(folder, "restore", "--verify=later", secrets, str(backup))
    with run_command(folder, "run") as run:
        try:
            read_until(run, "This installation is set up")
            assert "OK           Automatic checks" in finish(folder, "doctor")
        finally:
            run.send_signal(signal.SIGINT)
            run.communicate()


@pytest.mark.parametrize("state", ["unfinished", "finished", "removed"])
def test_files_left_by_an_example_say_nothing_about_an_office(office, folder, state):
    shutil.copytree(office, folder, symlinks=True)
    manifest_file.write(folder, ExampleManifest(state != "unfinished", ids={"people": ["gone"]}))
    if state == "removed":
        saved_records.save(folder, {"people": []})
    if state == "finished":
        assert "no example data" in finish(folder, "example", "remove")
    prepare_for_start(folder)
    assert manifest_file.read(folder) is None
    assert people_in(folder) == [ADMINISTRATOR]


def test_databases_that_cannot_be_opened_are_set_aside(folder):
    (folder / "mongo/data").mkdir(parents=True)
    (folder / "mongo/data/storage.bson").write_text("damaged")
    manifest_file.write(folder, ExampleManifest())
    prepare_for_start(folder)
    [earlier] = removal.list_set_aside(folder)
    assert (earlier / "mongo/data/storage.bson").read_text() == "damaged"
