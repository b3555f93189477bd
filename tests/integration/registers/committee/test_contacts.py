"""The volunteers with whom a member of the county's committee keeps in touch."""

from tests.integration.registers.committee.committee_helpers import SIXTH_TERM, form_with, office
from tests.integration.registers.families.conftest import village

__all__ = ["office", "village"]


def link(office, *names):
    people = [office.village.add_volunteer(name) for name in names]
    key = office.add("王芳")
    office.post(
        f"committee-members/{key}/volunteers", volunteer_ids=[row.volunteer_id for row in people]
    )
    return key, *people


def listed(office, key):
    contacts = office.get(f"committee-members/{key}/volunteers")
    return [row["name"] for row in contacts["items"]], contacts["absent"]


def test_names_are_pasted_removed_and_restored(office):
    key, _ = link(office, "李梅")
    office.village.add_volunteer("赵兰")
    page = office.village.browser(office.village.county).get(f"/desk/committee-members/{key}")
    form = form_with("volunteer_ids", page.click("李梅"))
    form["volunteer_ids"] = "赵兰\n孙无名"
    form.submit(status=422)
    assert listed(office, key) == (["李梅"], 0)
    form["volunteer_ids"] = "赵兰、李梅\n李梅，赵兰"
    page = form_with("remove", form.submit().follow()).submit().follow()
    assert listed(office, key) == (["赵兰"], 0)
    page.forms["undo"].submit(status=303)
    assert listed(office, key) == (["李梅", "赵兰"], 0)


def test_the_list_follows_a_merge_a_death_a_move_and_their_undoing(office):
    key, first, second = link(office, "李梅", "赵兰")
    original, path = (
        office.database.people.find_one(first.volunteer_id),
        f"committee-members/{key}/volunteers",
    )
    for change, absent in (
        ({"merged_into": second.volunteer_id, "status": "left"}, 0),
        ({"closed": "deceased"}, 1),
        ({"organisation_path": "/elsewhere/"}, 1),
    ):
        office.village.replicate(first, **change)
        assert listed(office, key) == (["赵兰"], absent)
        if absent:
            assert (
                office.refusal(path, volunteer_ids=[first.volunteer_id]) == "contact-out-of-reach"
            )
        office.database.people.replace_one({"_id": first.volunteer_id}, original)
        assert listed(office, key) == (["李梅", "赵兰"], 0)
    assert office.village.call("GET", path).status_code == 403


def test_the_list_continues_into_the_next_term_until_she_is_erased(office):
    key, _ = link(office, "李梅")
    office.post(f"{office.term}/handover", **SIXTH_TERM, continuing=[{"member_id": key}])
    new = office.get("committee")["items"][0]["committee_member_id"]
    assert (listed(office, key), listed(office, new)) == (([], 0), (["李梅"], 0))
    office.post(f"committee-members/{new}/erase", request="本人申请")
    assert office.database.committee_contacts.count_documents({}) == 0


def test_an_imported_list_names_her_volunteers(office):
    for name in ("李梅", "赵兰"):
        office.village.add_volunteer(name)
    table = "姓名,职务,联系志愿者\n王芳,执委,李梅、{}\n"
    assert office.import_list(table.format("孙无名"))["refused"] == 1
    assert office.import_list(table.format("赵兰"))["accepted"] == 1
    assert listed(office, office.database.committee_members.find_one()["_id"]) == (
        ["李梅", "赵兰"],
        0,
    )
