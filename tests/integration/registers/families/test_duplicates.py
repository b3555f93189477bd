"""Duplicate checks respond alike whether or not a record exists that the caller cannot read.

``village`` (village.py) calls the API and opens pages as ``director``, the village's coordinator,
unless another caller is given: ``county`` is on the county's desk for confidential cases, and
``neighbour`` coordinates another town. Only the director reads the village's families. LISTED is
the identity number of a woman already registered there, UNLISTED of one who is not. GRANT is a
payment that a person may receive only once; the "first giver" is the office that recorded it first.

A family is a duplicate if it has the identity number of another, or its name and nothing to tell
them apart. The director's duplicate is refused. The county's is saved, because a refusal would show
that the family is listed, and the director gets a list of such pairs ("可能重复").
"""

import io

import pytest

from services.registers.casework.families.cases.families import FAMILIES
from services.registers.workspace.import_export.cases.jobs import run_imports
from shared.cases import CaseRepository
from tests.integration.registers.desks import OTHER_TOWN, VILLAGE
from tests.integration.registers.families.import_helpers import finish, upload
from tests.integration.registers.families.village import TEAM, identity_number
from tests.integration.registers.families.visit_hours_helpers import read_outbox_events
from tests.support.gathering import open_tasks

LISTED, UNLISTED = identity_number("19800305"), identity_number("19810406")
GRANT = {"kind": "cancer", "cash": 10000, "planned": True}
OWN_VALUES = ("id", "family_id", "gift_id", "number", "recipient")


def comparable(response):
    """Return the response without the values that differ for every record."""
    return {name: value for name, value in response.items() if name not in OWN_VALUES}


def messages(village, collection):
    """Return the collection's events as (type, id of the person notified)."""
    return [
        (event["type"].removeprefix("registers."), event["data"]["volunteer_id"])
        for event in read_outbox_events(village.database, collection)
    ]


def import_rows(village, by, *rows, **options):
    """Import rows of "name,identity number" for the village as ``by``, and return the job."""
    lines = "".join(f"{row},低收入,本人同意\n" for row in rows)
    file = io.BytesIO(f"姓名,身份证号,困难类型,建档依据\n{lines}".encode()), "a.csv"
    form = {"organisation_id": VILLAGE, "file": file, **options}
    job_id = village.call("POST", "imports/families", by, data=form).json["id"]
    run_imports(context=village.context)
    return village.get(f"imports/families/{job_id}", by)


@pytest.mark.parametrize("options", [{"dry_run": "true"}, {"preview": "true"}, {}])
def test_a_county_gets_the_same_import_result_for_a_listed_woman(village, options):
    village.add_family(identity_number=LISTED)
    listed, unlisted = (
        import_rows(village, village.county, row, **options)
        for row in (f"甲,{LISTED}", f"乙,{UNLISTED}")
    )
    assert comparable(listed) == comparable(unlisted)
    assert listed["accepted"] == 1
    # Only a real import saves the duplicate and notifies the director.
    assert len(messages(village, "families")) == (0 if options else 1)


def test_a_county_repeats_its_import_without_learning_of_the_villages_edits(village):
    """A row counts as "repeated" if it equals what the county entered, whatever is stored now."""
    import_rows(village, village.county, "甲,", "乙,")
    family_id = village.get("families")["items"][0]["family_id"]
    families = CaseRepository(FAMILIES, village.context)
    families.edit(family_id, {"identity_number": LISTED}, by=village.director)
    assert import_rows(village, village.county, "甲,", "乙,")["repeated"] == 2
    guesses = import_rows(village, village.county, f"乙,{LISTED}", dry_run="true")
    assert (guesses["accepted"], guesses["repeated"]) == (1, 0)


def test_a_county_cannot_read_the_result_of_a_villages_import(village):
    village.add_family()
    job = import_rows(village, village.director, "李秀兰,", preview="true")
    assert "家2026-0001" in str(job["problems"])
    for path in ("", "/problems"):
        response = village.call("GET", f"imports/families/{job['id']}{path}", village.county)
        assert response.status_code == 403
    browser, url = village.browser(village.county), f"/desk/families/import/{job['id']}"
    for path in ("", "/problems.csv"):
        browser.get(url + path, status=403)
    browser.get("/desk/families/import").mustcontain(no=job["id"])
    village.browser().get("/desk/families/import").mustcontain(job["id"])


def test_only_the_village_sees_the_countys_duplicates_until_it_closes_them(village):
    first, county = village.add_family(identity_number=LISTED), village.county
    village.add_family("王桂花")
    again, other, namesake = (
        village.post("families", county, **village.family(name, identity_number=number))
        for name, number in (("甲", LISTED), ("乙", UNLISTED), ("王桂花", ""))
    )
    assert comparable(again) == comparable(other) == comparable(namesake)
    assert village.get("families/duplicates", county)["items"] == []
    village.browser(county).get(f"/desk/families/{again['family_id']}").mustcontain(no="可能重复")
    # One message a day covers both duplicates, ``again`` and ``namesake``.
    assert messages(village, "families") == [("family_duplicated", village.director.volunteer_id)]
    entry = village.get(f"families/{first}/accesses")["items"][0]
    assert (entry["by"], entry["action"]) == (county.volunteer_id, "match")
    for url in ("/desk/families", f"/desk/families/{again['family_id']}"):
        village.browser().get(url).mustcontain("可能重复", f"/desk/families/{first}")

    families = CaseRepository(FAMILIES, village.context)
    # An existing duplicate does not block an unrelated edit: this must not raise.
    families.edit(first, {"members": [{"name": "李小雨"}]}, by=village.director)
    # Closing one record of a pair takes that pair off the list.
    village.post(f"families/{namesake['family_id']}/close", reason="重复")
    [pair] = village.get("families/duplicates")["items"]
    assert (pair["family_id"], pair["other_id"]) == (again["family_id"], first)


def record_grants(village):
    """Record a grant in the village, then two elsewhere, of which the first repeats it."""
    family_id = village.add_family(identity_number=LISTED)
    gifts = [village.post("gifts", family_id=family_id, **GRANT)]
    for name, number in (("甲", LISTED), ("乙", UNLISTED)):
        moved = {"organisation_id": OTHER_TOWN, "identity_number": number}
        family_id = village.add_family(name, by=village.neighbour, **moved)
        gifts.append(village.post("gifts", village.neighbour, family_id=family_id, **GRANT))
    assert comparable(gifts[1]) == comparable(gifts[2])
    return [f"gifts/{gift['gift_id']}" for gift in gifts[:2]]


def test_the_first_giver_stops_a_second_grant_and_neither_learns_of_the_other(village):
    """A repeated grant is saved, and the first giver is asked to stop ("停发") or allow it."""
    first, second = record_grants(village)
    neighbour = village.neighbour
    assert messages(village, "gifts") == [("grant_repeated", village.director.volunteer_id)]
    open_tasks(village.browser(), "registers").mustcontain(first)
    page = village.browser().get(f"/desk/{first}")
    page.mustcontain("停发", no=[second, OTHER_TOWN, "邻镇主席"])
    assert village.refusal(f"{first}/stop_repeat", neighbour) == "no-such-case"
    for path in (first, second):
        assert village.refusal(f"{path}/stop_repeat", village.county) == "action-not-allowed"

    village.post(f"{first}/stop_repeat")
    assert ("grant_stopped", neighbour.volunteer_id) in messages(village, "gifts")
    assert village.call("POST", f"{second}/hand_over", neighbour, json={}).status_code == 409
    seen = str([village.get(path, neighbour) for path in (second, f"{second}/history")])
    assert "stopped" in seen
    assert not [text for text in (VILLAGE, village.director.volunteer_id) if text in seen]
    village.browser(neighbour).get(f"/desk/{second}").mustcontain("已停发", no="村主席")
    open_tasks(village.browser(), "registers").mustcontain(no=first)


def test_the_first_giver_allows_a_second_grant_without_a_message(village):
    first, second = record_grants(village)
    village.post(f"{first}/allow_repeat", reason="我村未实际发放")
    assert village.post(f"{second}/hand_over", village.neighbour)["status"] == "given"
    # The only message is the earlier one that asked the director to decide.
    assert len(messages(village, "gifts")) == 1


def test_the_level_above_decides_for_a_first_giver_without_a_coordinator(village):
    add_family = village.add_family

    def add_family_and_remove_director(name="李秀兰", **values):
        # Only the neighbour's calls pass ``by``, so the director loses her role after the first
        # grant and before the second.
        if values.get("by"):
            village.replicate(village.director, roles=[])
        return add_family(name, **values)

    village.add_family = add_family_and_remove_director
    first, second = record_grants(village)
    assert messages(village, "gifts") == [("grant_repeated", village.county.volunteer_id)]
    village.post(f"{first}/stop_repeat", village.county)
    assert village.get(second, village.neighbour)["status"] == "void"


def test_a_village_does_not_learn_the_number_of_the_countys_pairing(village):
    """A pairing assigns a team to visit a village.

    The refusal of a duplicate quotes the existing pairing's number, so only pairings that the
    caller can read count as duplicates.
    """
    pairing = {"village_id": VILLAGE, "team_id": TEAM}
    village.post("pairings", village.county, **pairing)
    village.post("pairings", **pairing)  # accepted: the director cannot read the county's
    assert village.refusal("pairings", **pairing) == "already-paired"  # repeats her own


def test_a_namesake_is_saved_once_staff_say_so_but_never_a_shared_id_number(village):
    number = identity_number("19800305")
    village.add_family(identity_number=number)
    assert village.refusal("families", **village.family()) == "duplicate-family"
    village.add_family(is_namesake=True)
    assert village.refusal("families", **village.family()) == "duplicate-family"
    again = village.family(identity_number=number, is_namesake=True)
    assert village.refusal("families", **again) == "duplicate-family"
    assert len(village.get("families")["items"]) == 2


@pytest.mark.parametrize("is_stored", [True, False])
def test_an_import_adds_a_namesake_once_staff_say_so(village, is_stored):
    table = (
        "姓名,困难类别,建档依据,现居住地\n王桂花,低保,本人同意,村口\n李秀兰,低保,本人同意,桥头\n"
    )
    if is_stored:
        table += "周月娥,低保,本人同意,山后\n"
        village.add_family("周月娥")
    else:
        table += "李秀兰,低保,本人同意,山后\n"

    def run(**options):
        job = finish(village, upload(village, table, **options))
        return job["accepted"], job["refused"]

    def answered():
        return {"mapping": (io.BytesIO(b'{"answers": {"repeat in 4": "namesake"}}'), "m.json")}

    assert run(dry_run="true") == (2, 1)
    assert run(**answered()) == (3, 0)
    assert run(**answered()) == (0, 0)
    assert len(village.get("families")["items"]) == 3 + is_stored
