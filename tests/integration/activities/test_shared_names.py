"""No sheet that is shared names a minor, or someone whose name was left off any duty's sheet.

Three people are on duty on 2 December: 李芳 may be named, 陈丽华 is left off, 孙小雨 is a minor.
"""

from io import BytesIO

import pytest
from pypdf import PdfReader

from services.activities.store.format import STEPS
from shared.storage.outbox import unpack_events
from tests.integration.activities.browsers import main_text, organiser_browser
from tests.integration.activities.duties.office import DECEMBER, DutyOffice
from tests.integration.activities.samples import TOWN, shift_id_of
from tests.support.migrations import check_migration

NAMES = ("李芳", "陈丽华", "孙小雨")


@pytest.fixture
def office(service):
    office = DutyOffice(service, places=3)
    office.left_off = service.put_volunteer(name="陈丽华")
    minor = service.put_volunteer(name="孙小雨", birth_date="2010-01-01")
    for person in (service.put_volunteer(name="李芳"), office.left_off, minor):
        office.assign(2, person)
    office.act("confirm", {})
    office.act("sheet-names", {"volunteer_id": office.left_off, "is_named": False})
    return office


def names_in(text):
    return [name for name in NAMES if name in text]


def read_sheets(service, shift_id, day):
    """Return the text of the schedule's duty sheet, and of the sign-in sheet as page and PDF."""
    browser = organiser_browser(service)
    pdf = service.request("GET", f"/shifts/{shift_id}/sheet", by=service.organiser_headers())
    return [
        main_text(browser.get(f"/office/schedule/sheet?organisation_id={TOWN}&date={day}")),
        main_text(browser.get(f"/onsite/{shift_id}/sheet")),
        "".join(page.extract_text() for page in PdfReader(BytesIO(pdf.data)).pages),
    ]


def test_every_sheet_follows_the_choice_and_its_undo(service, office):
    shift_id = office.shifts()[2]["shift_id"]
    duty_sheet = organiser_browser(service).get(f"/office{office.path}/sheet?month={DECEMBER}")
    texts = [
        duty_sheet.html.select_one(".sheet-paper").text,
        *read_sheets(service, shift_id, "2026-12-02"),
    ]
    assert [names_in(text) for text in texts] == [["李芳"]] * 4
    assert [text.count("打勾即可") for text in texts[2:]] == [2, 2]
    body = {"volunteer_id": office.left_off, "is_named": True}
    assert office.call("POST", f"/months/{DECEMBER}/sheet-names", body).status_code == 403
    office.name_again(office.left_off)
    texts = read_sheets(service, shift_id, "2026-12-02")
    assert [names_in(text) for text in texts] == [["李芳", "陈丽华"]] * 3


def test_choice_holds_for_other_activities_and_after_a_merge(service, office):
    kept = service.put_volunteer(name="陈丽华")
    merge = {"merged_into": kept, "merge_chain": [kept], "merge_targets": [kept]}
    service.put_volunteer(office.left_off, name="陈丽华", status="left", revision=2, **merge)
    service.put_volunteer(kept, name="陈丽华", merged_ids=[office.left_off], revision=2)
    activity = service.publish_activity(person_in_charge_id=kept)
    assert service.sign_up(shift_id_of(activity), kept).status_code == 201
    texts = read_sheets(service, shift_id_of(activity), "2026-11-23")
    public = service.request("GET", f"/activities/{activity['activity_id']}", by=kept)
    assert not any("陈丽华" in text for text in (*texts, str(public.json)))
    assert all("重阳节敬老" in text for text in texts)


def test_her_own_choice_applies_with_her_event_and_outlasts_an_older_one(service):
    key = service.put_volunteer(name="陈丽华", name_choice={"is_left_off": True, "revision": 3})
    service.put_volunteer(key, name="陈丽华", name_choice={"is_left_off": False, "revision": 2})
    assert service.store.left_off_names.ids() == {key}
    service.put_volunteer(key, name="陈静", revision=2)
    assert service.store.left_off_names.load().find_names(["陈丽华、陈静"]) == {"陈丽华", "陈静"}
    service.put_volunteer(key, revision=3, name_choice={"is_left_off": False, "revision": 4})
    assert service.store.left_off_names.ids() == set()


def test_migration_sends_the_duties_choices_to_their_owner(service, make_database):
    entry = {"kind": "unnamed", "volunteer_id": "kept", "at": service.context.clock()}
    entries = [
        {**entry, "_id": "first", "merged_from": "her"},
        {**entry, "_id": "second", "volunteer_id": "her"},
    ]
    step = next(step for step in STEPS if step.version == 21)
    after = check_migration(make_database("activities"), step, {"duty_entries": entries})
    [stored] = after["left_off_names"]
    [request] = (event["data"] for event in unpack_events(stored["outbox"]))
    assert request == {"volunteer_id": "her", "is_left_off": True, "revision": 1, "by": None}
    assert (stored["_id"], stored["choice"]["is_left_off"]) == ("her", True)
    assert not after.get("duty_entries")
