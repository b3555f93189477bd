"""An upgrade prints each action when it is due, and a way back that can be followed as it is."""

import re
import shutil
import subprocess

import pytest

from deploy.commands import run
from deploy.local import release_history, upgrade_backup, upgrade_notices
from deploy.local.processes import StartFailed
from deploy.local.release_history import EARLIER_FORMATS, parse_series, recognise
from deploy.local.service_environment import ENV_EXAMPLE
from shared.version import VERSION
from tests.releases.earlier import EARLIER, released_formats
from tests.unit.deploy.git_helpers import git

CHANGELOG = """\
# Changelog

## 0.10.0 (unreleased)
### Highlights
- Not an action, before you ask.

### Upgrade actions
- Read the [list](list.md),
  and correct it.
- Stop 0.6 before you start.
- Rerun `kindhours deploy`. <!-- only with: other deployments -->
- Import the broker's users. <!-- only with: AMQP_URI -->
- Protect the file. <!-- only with: .env -->

### Fixes
- Not an action.

## 0.6.0 (2027-01-02, {commit})
### Upgrade actions
- Before you upgrade, check the days off.
- Name the successors."""


def formats_of(release, **changes):
    formats = EARLIER_FORMATS[release]._asdict() | changes
    return {f"kindhours_{service}": number for service, number in formats.items()}


def begin_upgrade(data, formats):
    backups = data / upgrade_backup.FOLDER
    backups.mkdir(parents=True)
    upgrade_backup.write_pending(backups, backups / "before.kindhours", formats)
    return data


@pytest.fixture
def clone(tmp_path, monkeypatch):
    """A clone that has been upgraded from 0.6. Its `kindhours` prints its arguments."""
    origin = tmp_path / "origin"
    origin.mkdir()
    (origin / "pyproject.toml").touch()
    (origin / "Makefile").write_text("setup:\n\t@true\n")
    (origin / "kindhours").write_text('#!/bin/sh\nprintf "%s\\n" "$KINDHOURS_DATA" "$@"\n')
    (origin / "kindhours").chmod(0o755)
    git(origin, "init")
    git(origin, "add", ".")
    git(origin, "commit", "-m", "0.6")
    commit = git(origin, "rev-parse", "HEAD").strip()
    (origin / "CHANGELOG.md").write_text(CHANGELOG.format(commit=commit))
    git(origin, "add", ".")
    git(origin, "commit", "-m", "0.10")
    git(tmp_path, "clone", "origin", "clone")
    monkeypatch.setattr(upgrade_notices, "ROOT", tmp_path / "clone")
    monkeypatch.setattr(release_history, "CHANGELOG", origin / "CHANGELOG.md")
    monkeypatch.delenv("MONGO_URI", raising=False)
    monkeypatch.delenv("AMQP_URI", raising=False)
    return tmp_path / "clone"


def test_each_action_is_printed_when_it_is_due(clone):
    data = begin_upgrade(clone / "var", formats_of("0.5"))
    before = upgrade_notices.describe_preparations(data)
    after = upgrade_notices.take_result(data)
    assert [line for line in before if line.startswith("- ")] == [
        "- Before you upgrade, check the days off.",
        "- Stop 0.6 before you start.",
    ]
    assert [line for line in after if line.startswith("- ")] == [
        "- Name the successors.",
        "- Read the list (list.md), and correct it.",
    ]


def test_an_action_is_printed_only_where_it_applies(clone):
    def list_conditional(**settings):
        return release_history.list_actions("0.6", before_migration=False, settings=settings)[2:]

    assert list_conditional(AMQP_URI="") == []
    assert list_conditional(AMQP_URI="amqp://broker") == ["- Import the broker's users."]
    release_history.CHANGELOG.with_name(".env").touch()
    assert list_conditional() == ["- Protect the file."]


@pytest.mark.parametrize(("release", "has_keys"), [("0.4", True), ("0.3", False)])
def test_the_way_back_warns_that_it_revokes_api_keys(clone, release, has_keys):
    data = begin_upgrade(clone / "var", formats_of(release))
    assert ("revokes all API keys" in upgrade_notices.describe_way_back(data)[0]) is has_keys


def test_the_result_omits_earlier_actions_appears_once_and_is_saved(clone):
    data = begin_upgrade(clone / "var", formats_of("0.6"))
    text = "\n".join(upgrade_notices.take_result(data))
    assert "successors" not in text
    assert upgrade_backup.PENDING not in text
    assert "Going back to Kindhours 0.6" in (data / "upgrades/before.txt").read_text()
    assert upgrade_notices.take_result(data) == []


def test_the_way_back_reuses_the_data_folder_and_can_be_upgraded_again(clone, monkeypatch):
    data = begin_upgrade(clone.parent / "it's my $data (旧)", formats_of("0.6"))
    (data / "mongo").mkdir()
    (data / "rabbitmq").mkdir()
    monkeypatch.setenv("KINDHOURS_DATA", str(data))
    _, *commands = upgrade_notices.describe_way_back(data)
    monkeypatch.delenv("KINDHOURS_DATA")
    printed = subprocess.check_output(["sh", "-ec", "\n".join(commands)], cwd=clone, text=True)
    assert f"{data}\nrestore\n--live\n{data}/upgrades/before.kindhours\n" in printed
    assert (data / "upgrades/before.migrated/mongo").is_dir()
    assert printed.startswith(f"{data}\nevent-readers\ngo-back\n{data}/upgrades/before.kindhours")
    assert (data / "rabbitmq").is_dir()
    assert upgrade_backup.read_pending(data / "upgrades") is None
    assert not (clone / "CHANGELOG.md").exists()
    git(clone, "pull")
    assert (clone / "CHANGELOG.md").exists()


def test_an_upgrade_that_is_cancelled_in_a_copy_keeps_the_originals_backup(tmp_path):
    backups = begin_upgrade(tmp_path / "office", formats_of("0.6")) / upgrade_backup.FOLDER
    (backups / "before.kindhours").touch()
    copy = shutil.copytree(backups, tmp_path / "copy")
    upgrade_backup.cancel_pending(copy)
    assert (backups / "before.kindhours").exists()
    assert list(copy.iterdir()) == []


def test_a_start_that_fails_during_an_upgrade_says_how_to_finish_it(clone, monkeypatch):
    monkeypatch.setattr(run, "STATE", clone / "var")
    failure = StartFailed("migrate failed")
    assert "starting again" not in run._describe_failure(failure)
    begin_upgrade(clone / "var", formats_of("0.6"))
    text = run._describe_failure(failure)
    assert text.index("starting again finishes it") < text.index("Going back")


def test_a_cancelled_upgrade_leaves_nothing_for_the_earlier_release_to_report(tmp_path):
    backups = begin_upgrade(tmp_path, formats_of("0.6")) / upgrade_backup.FOLDER
    (backups / "before.kindhours").touch()
    upgrade_backup.cancel_pending(backups)
    assert list(backups.iterdir()) == []


@pytest.mark.parametrize(("release", "has_option"), [("0.5", True), ("0.4", False)])
def test_the_way_back_uses_only_the_options_of_the_earlier_release(clone, release, has_option):
    data = begin_upgrade(clone / "var", formats_of(release))
    assert ("--live" in upgrade_notices.describe_way_back(data)[-1]) is has_option


def test_no_commit_is_guessed_for_data_from_between_two_releases(clone):
    data = begin_upgrade(clone / "var", formats_of("0.6", hours=12))
    text = "\n".join(upgrade_notices.describe_way_back(data))
    assert "a development version after Kindhours 0.6" in text
    assert "git reset --keep COMMIT" in text


@pytest.mark.parametrize(
    "release",
    [release for release in EARLIER if parse_series(release.name) < parse_series(VERSION)],
    ids=lambda release: release.name,
)
def test_every_earlier_release_is_recognised_and_has_its_commit(release):
    assert recognise(released_formats(release)) == (release.name, True)
    assert release_history.find_commit(release.name)


def test_the_way_back_leads_to_the_last_release_of_a_series():
    assert release_history.find_commit("0.9") == "615ec5b9"


def test_a_version_in_development_still_gets_the_actions_of_its_release(clone):
    assert release_history.list_actions("0.10.0", before_migration=True) == []
    assert release_history.list_actions("0.10.0.dev0", before_migration=True) == [
        "Upgrade actions for 0.10, before the migration:",
        "- Stop 0.6 before you start.",
    ]


def test_the_real_changelog_has_actions_for_both_moments():
    before = release_history.list_actions("0.5", before_migration=True)
    after = release_history.list_actions("0.5", before_migration=False)
    assert any("days off" in line for line in before)
    assert "Upgrade actions for 0.7, after the migration:" in after


def test_the_real_changelog_asks_for_nothing_that_is_done_or_for_other_deployments():
    text = "\n".join(
        line
        for moment in (True, False)
        for line in release_history.list_actions("0.1", before_migration=moment, settings={})
    )
    assert not re.search(r"Stop 0\.|Kubernetes|kindhours deploy|nginx|yourself|<!--", text)


def test_each_condition_in_the_real_changelog_is_known():
    settings = re.findall(r"^#? ?(\w+)=", ENV_EXAMPLE.read_text(), re.MULTILINE)
    conditions = re.findall(r"<!-- only with: (.+?) -->", release_history.CHANGELOG.read_text())
    assert conditions
    assert set(conditions) <= {*settings, "MONGO_URI", "AMQP_URI", ".env", "other deployments"}
