"""`make clean` keeps the data, and `kindhours delete-data` deletes it only when told to."""

import shutil
import subprocess

import pytest
from click.testing import CliRunner

from deploy.commands import delete_data
from deploy.folder_preparation import prepare_for_start
from deploy.local import run_file
from deploy.local.processes import StartFailed
from deploy.local.service_environment import ROOT

DATA = {"secrets.json", "rabbitmq/queue", "backups/night.kindhours", "set-aside/old/secrets.json"}
REBUILT = {"programs/mongod", "tools/uv"}


def write(folder, names):
    for name in names:
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text("{}")


def files(folder):
    found = {str(path.relative_to(folder)) for path in folder.rglob("*") if path.is_file()}
    return found - {"lock"}


@pytest.fixture
def var(tmp_path, monkeypatch):
    shutil.copy(ROOT / "Makefile", tmp_path)
    write(tmp_path / "var", DATA | REBUILT)
    monkeypatch.setattr(delete_data, "STATE", tmp_path / "var")
    return tmp_path / "var"


def make_clean(var):
    return subprocess.run(["make", "clean"], cwd=var.parent, capture_output=True, text=True)


def test_make_clean_deletes_only_what_it_knows_to_be_rebuilt(var):
    write(var, ["mongo/data/a.wt", "unknown"])
    assert "The data in var/ is kept" in make_clean(var).stdout
    assert files(var) == DATA | {"mongo/data/a.wt", "unknown"}


def test_nothing_is_deleted_under_a_running_office(var):
    with run_file.lock(var):
        assert "stop it first" in make_clean(var).stderr
        assert "stop it first" in CliRunner().invoke(delete_data.command, input="delete\n").output
    assert files(var) == DATA | REBUILT


@pytest.mark.parametrize("answer", ["", "\n", "y\n", "yes\n"])
def test_the_data_is_listed_and_stays_without_the_word(var, answer):
    result = CliRunner().invoke(delete_data.command, input=answer)
    assert result.exit_code == 1
    assert "backups: 1, the newest night.kindhours" in result.output
    assert files(var) == DATA | REBUILT


def test_deleting_the_data_leaves_other_files_and_follows_no_link(var, tmp_path):
    write(tmp_path, ["elsewhere/log", "var/backups/photos.zip"])
    (var / "logs").symlink_to(tmp_path / "elsewhere")
    assert CliRunner().invoke(delete_data.command, input="delete\n").exit_code == 0
    assert files(var) == REBUILT | {"backups/photos.zip"}
    assert files(tmp_path / "elsewhere") == {"log"}


def test_what_was_set_aside_can_be_deleted_alone(var):
    CliRunner().invoke(delete_data.command, ["--set-aside"], input="delete\n")
    assert files(var) == (DATA | REBUILT) - {"set-aside/old/secrets.json"}


def test_a_folder_of_other_things_is_neither_started_in_nor_emptied(tmp_path, monkeypatch):
    write(tmp_path, ["tmp/draft.docx", "logs/other.log"])
    monkeypatch.setattr(delete_data, "STATE", tmp_path)
    with pytest.raises(StartFailed, match="not a data folder"):
        prepare_for_start(tmp_path)
    assert "nothing to delete" in CliRunner().invoke(delete_data.command, input="delete\n").output
    assert files(tmp_path) == {"tmp/draft.docx", "logs/other.log"}
