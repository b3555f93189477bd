"""An organiser who loses her role stops reading the rosters of the activities that she led.

``leaver`` organises the town. ``reads`` tells whether she gets an activity's roster and contacts.
"""

from io import BytesIO
from zipfile import ZipFile

import pytest

from services.activities.workspace.import_export.operations.exporter import build_exporter
from shared.security.auth import Grant, Identity
from shared.spreadsheets import read_sheets
from tests.integration.activities.browsers import main_text, organiser_browser
from tests.integration.activities.duties.office import DutyOffice
from tests.integration.activities.samples import COUNTY, ORGANISER, PATHS, TOWN
from tests.support.contexts import make_context
from tests.support.gathering import open_tasks

ROLE = {"role": "organiser", "organisation_id": TOWN}


@pytest.fixture
def leaver(service):
    return service.put_volunteer(name="周敏", number="V000900", roles=[ROLE])


def end_role(service, leaver, roles=(), revision=2, until=None):
    service.clock.advance(seconds=1)
    ended = [{"id": TOWN, "until": (until or service.clock.now).isoformat()}]
    state = {"name": "周敏", "number": "V000900", "roles": list(roles), "ended_roles": ended}
    service.put_volunteer(leaver, revision=revision, **state)
    service.clock.advance(seconds=1)


def reads(service, leaver, activity_id):
    paths = (f"/rosters?activity_id={activity_id}", f"/activities/{activity_id}/emergency-contacts")
    [status] = {service.request("GET", path, by=leaver).status_code for path in paths}
    return status == 200


def list_tasks(service):
    response = service.request("GET", "/today/activities", by=service.organiser_headers())
    return [task for task in response.json["items"] if task["kind"] == "person_in_charge"]


def test_charge_ends_with_the_role_and_the_office_names_a_successor(service, leaver):
    key = service.publish_activity(person_in_charge_id=leaver)["activity_id"]
    successor = service.put_volunteer(number="V000777")
    assert reads(service, leaver, key)
    end_role(service, leaver)
    assert not reads(service, leaver, key)
    assert "周敏" not in str(service.request("GET", f"/activities/{key}", by=successor).json)
    assert len(list_tasks(service)) == 1

    page = organiser_browser(service).get(f"/organise/in-charge/{leaver}")
    assert "角色已撤销" in main_text(page)
    form = next(form for form in page.forms.values() if "person_in_charge_id" in form.fields)
    form["person_in_charge_id"] = "V000777"
    form.submit().follow()
    assert (reads(service, successor, key), reads(service, leaver, key)) == (True, False)
    assert list_tasks(service) == []


def test_office_can_keep_her_in_charge_and_a_later_event_does_not_end_it(service, leaver):
    key = service.publish_activity(person_in_charge_id=leaver)["activity_id"]
    ended_at = service.from_now(seconds=1)
    end_role(service, leaver)
    page = organiser_browser(service).get(f"/organise/in-charge/{leaver}")
    next(form for form in page.forms.values() if "keep" in form.fields).submit().follow()
    end_role(service, leaver, revision=3, until=ended_at)
    assert reads(service, leaver, key)
    assert list_tasks(service) == []


def test_role_that_is_given_back_or_held_higher_up_keeps_the_charge(service, leaver):
    key = service.publish_activity(person_in_charge_id=leaver)["activity_id"]
    end_role(service, leaver, [{"role": "organiser", "organisation_id": COUNTY}])
    assert reads(service, leaver, key)
    end_role(service, leaver, revision=3)
    assert not reads(service, leaver, key)
    end_role(service, leaver, [ROLE], revision=4)
    assert reads(service, leaver, key)
    assert list_tasks(service) == []


def test_later_appointment_stands_but_a_copy_renews_nothing(service, leaver):
    earlier = service.publish_activity(person_in_charge_id=leaver)
    ended_at = service.from_now(seconds=1)
    end_role(service, leaver)
    later = service.publish_activity(person_in_charge_id=leaver)
    copy = service.post_action(earlier, "copy", {}).json
    end_role(service, leaver, revision=3, until=ended_at)
    assert reads(service, leaver, later["activity_id"])
    assert not reads(service, leaver, copy["activity_id"])


def test_later_days_of_her_duty_are_closed_to_her_too(service, leaver):
    office = DutyOffice(service, person_in_charge_id=leaver)
    office.shifts()
    end_role(service, leaver)
    office.shifts("2027-03")  # creates its days
    last = service.store.activities.rows.find_one({"duty_day": {"$gte": "2027-03"}})
    assert not reads(service, leaver, last["_id"])


def test_today_has_one_line_for_all_her_activities(service, leaver):
    for _ in range(3):
        service.publish_activity(person_in_charge_id=leaver)
    end_role(service, leaver)
    page = open_tasks(organiser_browser(service), "activities")
    assert page.text.count("需要新的负责人</") == 1
    assert "周敏负责的 3 个活动" in page.text


def test_activity_that_was_started_on_site_without_a_description_is_handed_over(service, leaver):
    key = service.publish_activity(person_in_charge_id=leaver)["activity_id"]
    service.store.activities.rows.update_one(
        {"_id": key}, {"$set": {"description": "", "risks": ""}}
    )
    successor = service.put_volunteer(number="V000777")
    end_role(service, leaver)
    page = organiser_browser(service).get(f"/organise/in-charge/{leaver}")
    form = next(form for form in page.forms.values() if "person_in_charge_id" in form.fields)
    form["person_in_charge_id"] = "V000777"
    form.submit().follow()
    assert reads(service, successor, key)


def export_activities(service):
    """Return the text of Move out's workbook of activities."""
    by = Identity(ORGANISER, "", (Grant("coordinator", PATHS[COUNTY]),))
    with service.client.application.test_request_context():
        context = make_context(service.store, service.clock, service.activity_settings)
        archive = ZipFile(BytesIO(build_exporter(context).run(by, "zh", COUNTY)))
    [name] = (name for name in archive.namelist() if name.endswith(".xlsx"))
    return str([line.cells for line in read_sheets(name, archive.read(name))[0].lines])


def test_move_out_does_not_put_her_in_charge_again(service, leaver):
    service.publish_activity(person_in_charge_id=leaver)
    assert "V000900" in export_activities(service)
    end_role(service, leaver)
    assert "V000900" not in export_activities(service)
