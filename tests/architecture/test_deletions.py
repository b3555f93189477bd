"""Only deploy/data_folder/removal.py deletes an installation's data."""

import re

import services.registers.workspace.case_catalogue.cases  # noqa: F401 (registers the types)
from deploy.example.own_work import CONFIDENTIAL
from services.registers.core.figures.views.confidential_types import REGISTERED
from tests.architecture.sources import files, name_of

DELETION = re.compile(r"\b(rmtree|drop_database|drop_collection)\b")
DELETE_NO_DATA = {
    "deploy/backup/rehearsal.py": "its own copy of a backup",
    "deploy/bundle/__main__.py": "a bundle that is being built",
    "deploy/bundle/release.py": "a release's programs",
    "deploy/install/changes.py": "folders that the failed installation found missing or empty",
    "deploy/install/installer.py": "releases",
    "deploy/install/new_release.py": "releases and downloads",
    "deploy/local/broker_data.py": "queues of another RabbitMQ series, which hold no records",
    "deploy/local/programs.py": "downloaded servers",
    "deploy/local/stack.py": "temporary files",
}


def test_folders_and_databases_are_deleted_in_one_place():
    deleting = {
        name_of(path)
        for path in files("deploy", "shared")
        if DELETION.search(path.read_text(encoding="utf-8"))
    }
    assert deleting == {"deploy/data_folder/removal.py", *DELETE_NO_DATA}


def test_a_trial_is_watched_for_every_confidential_type():
    assert {*CONFIDENTIAL} == {entry.case_type.collection for entry in REGISTERED.values()}
