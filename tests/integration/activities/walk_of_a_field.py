"""What test_new_fields.py runs on a copy of the sources where activities have ``meeting_point`` and
volunteers ``dialect``.

As everybody meets it: asked for by the sheet, changed, in the message, on the roster and in its
export, and on records that are older than the field.
"""

import csv
import io
from typing import Any

from services.notifications.messages.domain.builders import build_message
from tests.integration.activities.browsers import USUAL, fill, organiser
from tests.integration.activities.harness import Office
from tests.integration.activities.samples import ids
from tests.integration.activities.scenario import Site


def test_the_sheet_asks_for_it(office: Office) -> None:
    sheet = fill(organiser(office).get("/organise/new"), **USUAL, meeting_point="东门花坛")
    sheet.submit("do", value="publish").follow()
    [activity] = office.store.activities.rows.find()
    assert (activity["status"], activity["meeting_point"]) == ("published", "东门花坛")


def test_who_signed_up_is_told_of_its_change(office: Office) -> None:
    activity = office.published(meeting_point="东门花坛")
    office.sign_up(ids(activity)[0], office.volunteer())
    office.publish_events()
    assert office.change(activity, meeting_point="西门岗亭").json["meeting_point"] == "西门岗亭"
    [told] = [one for one in office.hear() if one["type"].endswith("sign_up_rescheduled")]
    message = build_message(told, office.own.zone)
    assert message
    assert "有变更：集合地点。" in message.texts["zh"].body
    assert "changed: meeting point." in message.texts["en"].body


def test_it_stands_on_the_roster_and_in_its_export(office: Office) -> None:
    site = Site(office, people=1, meeting_point="东门花坛")
    assert _on_roster(office, site) == ["东门花坛"] * 2
    assert _on_roster(office, site, "dialect", "方言") == ["", ""]
    office.volunteer(site.people[0], dialect="吴语", revision=2)
    assert _on_roster(office, site, "dialect", "方言") == ["吴语"] * 2


def test_records_from_before_it_still_show(office: Office) -> None:
    site = Site(office, people=1)
    for rows in (office.store.activities.rows, office.store.sign_ups.rows):
        rows.update_many({}, {"$unset": {"meeting_point": ""}})
    activity = office.ask("GET", f"/activities/{site.activity_id}").json
    assert activity["meeting_point"] == ""
    assert _on_roster(office, site) == ["", ""]
    changed = office.change(activity, meeting_point="西门岗亭")
    assert changed.status_code == 200, changed.json
    office.hear()
    assert _on_roster(office, site) == ["西门岗亭"] * 2


def _on_roster(
    office: Office, site: Site, name: str = "meeting_point", title: str = "集合地点"
) -> list[Any]:
    """What the roster and the exported table say."""
    of_it, by = f"activity_id={site.activity_id}", site.chief()
    [line] = office.ask("GET", f"/rosters?{of_it}", by=by).json["items"]
    table = office.ask("GET", f"/rosters/export?format=csv&{of_it}", by=by)
    head, row = csv.reader(io.StringIO(table.data.decode("utf-8-sig")))
    page = organiser(office).get(f"/office/rosters?show=1&{of_it}")
    assert title in page
    assert (line[name] or "–") in page
    return [line[name], row[head.index(title)]]
