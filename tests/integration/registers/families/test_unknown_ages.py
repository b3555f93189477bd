"""A person whose age is unknown counts as a child until someone says otherwise.

Only a volunteer with a background check may be paired with, or read, a family with a child;
``add_volunteer`` adds one without. ``add_family`` registers 李秀兰, whose own age is implied by who
consented ("self", "guardian", or "duty" for a legal duty) unless it is given.

``village`` (village.py) calls the API and opens pages as ``director``, the village's coordinator,
unless another caller is given: ``county`` is on the county's desk for confidential cases, and
``neighbour`` coordinates another town.
"""

import pytest

from services.registers.casework.families.cases.age_review import AgeReview
from services.registers.casework.families.cases.families import FAMILIES
from shared.cases import SYSTEM, CaseRepository
from tests.integration.registers.families.import_helpers import import_families

DAUGHTER = {"name": "李小雨", "relation": "女儿"}


def pairing_status(village, family_id):
    """Try to pair an unchecked volunteer with the family, and return the HTTP status."""
    unchecked = village.add_volunteer(family_id).volunteer_id
    body = {"family_id": family_id, "volunteer_id": unchecked, "guardian_consent": True}
    return village.call("POST", "pairings", json=body).status_code


def edit(village, family_id, **values):
    CaseRepository(FAMILIES, village.context).edit(family_id, values, by=village.director)


@pytest.mark.parametrize(
    ("values", "children"),
    [
        ({"members": [DAUGHTER]}, ["李小雨"]),
        ({"members": [{"name": "王大山"}]}, ["王大山"]),
        ({"members": [DAUGHTER | {"age_group": "adult"}]}, []),
        ({"members": [DAUGHTER | {"birth_date": "2000-01-01", "age_group": "child"}]}, []),
        ({"consent": "guardian"}, ["李秀兰"]),
        ({"consent": "duty"}, ["李秀兰"]),
        ({"consent": "duty", "age_group": "adult"}, []),
        ({"schooling": "初三"}, ["李秀兰"]),
        ({"age_group": "child"}, ["李秀兰"]),
        ({"types": ["left_behind"]}, ["李秀兰"]),
        ({}, []),
    ],
)
def test_an_unchecked_volunteer_is_paired_only_where_all_are_adults(village, values, children):
    family_id = village.add_family(**{"consent": "self", **values})
    assert village.get(f"families/{family_id}")["children"] == children
    assert pairing_status(village, family_id) == (409 if children else 201)


def test_a_coordinator_cannot_call_a_known_child_an_adult(village):
    member = DAUGHTER | {"birth_date": "2017-01-01", "age_group": "adult"}
    assert village.refusal("families", **village.family(members=[member])) == "not-yet-adult"


def test_a_coordinator_marks_a_member_as_an_adult_on_the_form(village):
    family_id, volunteer = village.add_family(), village.add_volunteer("甲")
    village.pair(family_id, volunteer)
    edit(village, family_id, members=[DAUGHTER])
    assert not village.can_open(f"families/{family_id}", volunteer)
    browser = village.browser()
    browser.get(f"/desk/families/{family_id}").mustcontain("年龄不详，按儿童对待")
    page = browser.get(f"/desk/families/{family_id}/change")
    form = next(form for form in page.forms.values() if "consent" in form.fields)
    form["members.0.age_group"] = "adult"
    form.submit(status=303).follow().mustcontain(no="年龄不详，按儿童对待")
    assert village.can_open(f"families/{family_id}", volunteer)


def test_removing_a_birth_date_makes_nobody_an_adult(village):
    teenager = village.add_family(birth_date="2011-01-01")
    for _ in range(2):
        edit(village, teenager, birth_date=None, age_group=None)
        assert pairing_status(village, teenager) == 409
        # Remove the volunteer whom ``pairing_status`` added, so that it can add her again.
        village.database.people.delete_one({"name": teenager})
    grown = DAUGHTER | {"birth_date": "2000-01-01"}
    family_id, volunteer = village.add_family("王兰", members=[grown]), village.add_volunteer("甲")
    village.pair(family_id, volunteer)
    edit(village, family_id, members=[DAUGHTER])
    assert not village.can_open(f"families/{family_id}", volunteer)


def test_an_import_counts_children_as_the_form_does(village):
    table = (
        "户号,姓名,关系,是否成年,困难类别,建档依据\n"
        "1,李秀兰,户主,,单亲,本人同意\n1,李小花,女儿,,,\n1,李小草,,,,\n1,李大花,女儿,是,,\n"
    )
    assert import_families(village, table)["problems"] == []
    assert village.get("families")["items"][0]["children"] == ["李小花", "李小草"]


def test_the_worker_applies_the_rule_to_families_of_an_earlier_release(village):
    family_id, volunteer = village.add_family(), village.add_volunteer("甲")
    village.pair(family_id, volunteer)
    village.post("visits", family_id=family_id, outcome="seen")

    def as_stored_earlier(change):
        change.record["members"] = [DAUGHTER]
        del change.record["_ages_reviewed"]

    CaseRepository(FAMILIES, village.context).update(family_id, as_stored_earlier, by=SYSTEM)
    assert village.can_open(f"families/{family_id}", volunteer)
    assert [AgeReview(village.context).run() for _ in range(2)] == [1, 0]
    assert not village.can_open(f"families/{family_id}", volunteer)
    assert village.get(f"families/{family_id}")["child_count"] == 1
    assert village.database.visits.find_one()["_retention"]["involved_child"]
