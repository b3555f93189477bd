"""A waiting batch after a village merger, an erasure or a withdrawal.

Lan coordinates East Town. ``submit_for_villages`` submits a batch with one line for Mei in Hill
Village, and one for Fang in River Village.
"""

import pytest

from tests.integration.activities.back_entries.town import at, photo
from tests.simulation.county import Refused
from tests.simulation.features.ledger import upload

REASON = "登记错了月份"


def statuses(town, batch):
    return [line["status"] for line in town.call(f"GET {batch}")["lines"]]


def refusal_of(action):
    with pytest.raises(Refused) as caught:
        action()
    return caught.value.reply.problem


def submit_for_villages(town):
    east = town.county.organisation("East Town")
    town.call("POST grants", volunteer_id=town.lan.id, role="coordinator", organisation_id=east.id)
    lines = []
    for day, label, person in ((28, "Hill Village", town.mei), (29, "River Village", town.fang)):
        fields = {
            "title": "普法宣传",
            "kind": "宣传",
            "organisation_id": town.county.organisation(label).id,
            "start": at(day, 14).isoformat(),
            "end": at(day, 16).isoformat(),
        }
        [shift] = town.call("POST activities/held", **fields)["shifts"]
        lines.append({"shift_id": shift["shift_id"], "volunteer_id": person.id})
    return town.submit(*lines)


def merge_river_village(town, successor):
    merger = town.call(
        "POST successions",
        from_organisation_id=town.county.organisation("River Village").id,
        to_organisation_id=town.county.organisation(successor).id,
        hands_over=True,
        reason="行政区划调整",
    )
    town.county.expire_tokens()
    return merger["transfer_id"]


def decide(town, batch, decision):
    if decision == "approve":
        return town.approve(batch, town.lan)
    return town.call(f"POST {batch}/{decision}", town.lan, reason=REASON)


@pytest.mark.parametrize(
    ("decision", "before", "after"),
    [
        ("approve", "filed", "approved"),
        ("decline", "filed", "declined"),
        ("reverse", "approved", "reversed"),
    ],
)
def test_a_village_merged_into_another_town_keeps_its_lines_until_that_is_revoked(
    town, decision, before, after
):
    batch = submit_for_villages(town)
    if decision == "reverse":
        town.approve(batch, town.lan)
    merger_id = merge_river_village(town, "Lake Village")

    decide(town, batch, decision)
    assert statuses(town, batch) == [after, before]
    assert refusal_of(lambda: decide(town, batch, decision)) == "out-of-scope"

    town.call(f"POST successions/{merger_id}/revoke", reason="登记有误")
    decide(town, batch, decision)
    assert statuses(town, batch) == [after, after]
    town.verify()


def test_a_merger_within_the_town_leaves_all_lines_to_its_coordinator(town):
    batch = submit_for_villages(town)
    merge_river_village(town, "Hill Village")
    town.approve(batch, town.lan)
    assert (statuses(town, batch), town.minutes(town.fang)) == (["approved"] * 2, 120)
    town.verify()


@pytest.mark.parametrize(
    ("decision", "expected"),
    [("decline", ["declined", "filed"]), ("reverse", ["reversed", "approved"])],
)
def test_an_erasure_does_not_open_the_line_of_a_village_that_left(town, decision, expected):
    batch = submit_for_villages(town)
    if decision == "reverse":
        town.approve(batch, town.lan)
    river, west = map(town.county.organisation, ("River Village", "West Town"))
    town.call(f"PATCH organisations/{river.id}", parent_id=west.id)
    town.call("POST volunteers/me/erasure", town.fang, password=town.fang.password)
    town.county.bus.settle(all_jobs=True)

    decide(town, batch, decision)
    assert statuses(town, batch) == expected
    assert town.fang.name not in str(town.call(f"GET {batch}", town.lan))
    town.verify()


def test_a_withdrawn_batch_keeps_its_photo_and_the_next_one_needs_its_own_proof(town):
    town.appoint(town.sun)
    uploaded = upload(town.county, town.cadre, "back-entries/photos", "sheet.jpg", photo())
    line = town.line(13, town.mei)
    batch = town.submit(line, reason="", photo_ids=[uploaded["photo_id"]])
    town.call(f"POST {batch}/withdraw")

    assert town.browser().get(f"/office/{batch}").click("Sheet, file 1").body == photo()
    assert refusal_of(lambda: town.submit(line, reason="")) == "proof-needed"
