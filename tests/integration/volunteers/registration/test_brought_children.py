"""A child whom a volunteer names on a sign-up form gets an incomplete profile, linked to her."""

from datetime import date

import pytest

from services.volunteers.core.registration.operations.walk_ins import register_entered
from shared.time.births import age_of
from tests.contracts.examples import EXAMPLES
from tests.integration.volunteers.browsing import browser_as

CHILD_ID, OTHER_ID = "0c" * 12, "0d" * 12


def bring(service, guardian):
    person = service.person(guardian)
    age = {"years": 8, "on": service.context.today.isoformat()}
    data = EXAMPLES["activities.child_added"] | {"volunteer_id": CHILD_ID, "stated_age": age}
    data |= {"entered_by": person["_id"], "organisation_id": person["organisation_id"]}
    for _ in range(2):
        register_entered([data], context=service.context)
    return person


def test_child_has_an_age_and_a_guardian_but_no_birth_date_or_sign_in(service):
    mother, child = bring(service, "organiser"), service.store.people.get(CHILD_ID)
    assert (child["birth_date"], child["phone"], child["password_hash"]) == ("", None, None)
    assert "adult" not in child
    assert service.store.people.find_child_ids(mother) == (CHILD_ID,)
    [data] = [row["data"] for row in service.events() if row["data"].get("stated_age")]
    assert (data["guardian_ids"], data["identified"]) == ([mother["_id"]], False)
    page = browser_as(service, "coordinator").get(f"/office/people/{CHILD_ID}")
    assert "监护人填写为8周岁" in page.text


def test_child_is_merged_only_after_a_coordinator_has_checked_the_guardian(service):
    mother = bring(service, "organiser")
    other = {"volunteer_id": OTHER_ID, "organisation_id": mother["organisation_id"]}
    other |= {"entered_by": mother["_id"], "birth_date": "2018-01-01"}
    register_entered([EXAMPLES["activities.person_entered"] | other], context=service.context)

    def merge(duplicate, kept):
        body = {"into": kept, "reason": "同一个孩子", "phone_checked": True}
        return service.call("POST", f"/volunteers/{duplicate}/merge", "coordinator", json=body)

    for pair in ((CHILD_ID, OTHER_ID), (OTHER_ID, CHILD_ID)):
        assert merge(*pair).json["type"].endswith("guardian-unchecked")
    page = browser_as(service, "coordinator").get(f"/office/people/{CHILD_ID}/guardians")
    [form] = [row for row in page.forms.values() if "已核实" in row.text][:1]
    assert "未核实" not in form.submit().follow().text
    assert merge(OTHER_ID, CHILD_ID).status_code == 200


@pytest.mark.parametrize(
    ("day", "ages"),
    [
        ("2026-05-01", (8, 8)),
        ("2026-05-02", (8, 9)),
        ("2027-05-01", (9, 9)),
        ("2026-04-30", (7, 8)),
    ],
)
def test_stated_age_grows_and_outweighs_a_statement_of_adulthood(day, ages):
    child = {"birth_date": "", "adult": True, "stated_age": {"years": 8, "on": "2026-05-01"}}
    assert age_of(child, date.fromisoformat(day)) == ages


def test_name_entered_by_an_organiser_is_an_adult_who_awaits_a_coordinator(service):
    organiser = service.person("organiser")
    data = EXAMPLES["activities.name_entered"] | {"volunteer_id": OTHER_ID}
    data |= {"entered_by": organiser["_id"], "organisation_id": organiser["organisation_id"]}
    register_entered([data], context=service.context)
    person = service.store.people.get(OTHER_ID)
    assert (person["sex"], person["birth_date"]) == ("", "")
    assert (person["adult"]["by"], "entry_confirmed" in person) == (organiser["_id"], False)
