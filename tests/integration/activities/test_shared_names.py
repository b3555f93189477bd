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
    office.act("sheet-names", {"volunteer_id": office.left_off, "is_named": True})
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


def test_migration_publishes_the_choices_of_release_0_5(service, office, make_database):
    before = {"duty_entries": list(service.store.database["duty_entries"].find())}
    database = make_database("activities")
    step = next(step for step in STEPS if step.version == 13)
    [stored] = check_migration(database, step, before)["left_off_names"]
    [event] = unpack_events(stored["outbox"])
    assert event["data"]["volunteer_ids"] == [office.left_off]
