"""After migrating, `kindhours run` says so once, with the upgrade actions and the way back."""

import pytest

from deploy.local import upgrade_backup
from tests.releases.earlier import EARLIER, released_formats


def notice_for(folder, activities_format):
    backups = folder / upgrade_backup.FOLDER
    backups.mkdir()
    formats = {"kindhours_activities": activities_format}
    upgrade_backup.write_pending(backups, backups / "before it.kindhours", formats)
    return upgrade_backup.take_notice(folder)


@pytest.mark.parametrize(("release", "first_due"), [("0.5", "0.6"), ("0.3", "0.4")])
def test_notice_has_the_actions_of_every_later_release(tmp_path, release, first_due):
    lines = notice_for(tmp_path, upgrade_backup.ACTIVITIES_FORMATS[release])
    headings = [line for line in lines if line.startswith("Upgrade actions for")]
    assert headings[0] == f"Upgrade actions for {first_due}:"
    assert headings == sorted(headings)
    assert lines[lines.index(headings[0]) + 1].startswith("- ")


def test_notice_gives_the_way_back_and_appears_once(tmp_path):
    text = "\n".join(notice_for(tmp_path, 10))
    assert f"--secrets {tmp_path}/secrets.json '{tmp_path}/upgrades/before it.kindhours'" in text
    assert upgrade_backup.take_notice(tmp_path) == []


def test_every_release_has_its_format():
    """The first release stored no format number."""
    recorded = {
        release.name: released_formats(release).get("kindhours_activities", 1)
        for release in EARLIER
    }
    assert recorded.items() <= upgrade_backup.ACTIVITIES_FORMATS.items()


def test_notice_omits_the_actions_of_the_release_that_stored_the_data(tmp_path):
    assert "Upgrade actions for 0.6:" not in notice_for(tmp_path, 15)


@pytest.mark.parametrize(("release", "is_warned"), [("0.5", False), ("0.4", True)])
def test_notice_warns_if_the_earlier_release_lacks_the_options(tmp_path, release, is_warned):
    text = "\n".join(notice_for(tmp_path, upgrade_backup.ACTIVITIES_FORMATS[release]))
    assert ("need other options" in text) is is_warned
