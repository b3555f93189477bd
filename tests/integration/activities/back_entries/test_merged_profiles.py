"""Back-entries of profiles that are merged, and separated again."""

import pytest

from tests.integration.activities.back_entries.held_activity import ALONE, Held, text
from tests.integration.activities.back_entries.town import SHIFT_MINUTES, at


def merge(town, duplicate, kept):
    body = {
        "into": kept.id,
        "reason": "当面核对过证件",
        "documents_checked": True,
        "phone_checked": True,
    }
    town.call(f"POST volunteers/{duplicate.id}/merge", **body, **ALONE)


def test_undoing_the_merge_does_not_credit_a_batch_that_was_reversed_meanwhile(town):
    approver = town.appoint(town.lan)
    minutes_before = town.minutes(town.fang)
    batch = town.submit(town.line(13, town.fang))
    town.approve(batch, approver)
    merge = {
        "into": approver.id,
        "reason": "当面核对过证件",
        "documents_checked": True,
        "phone_checked": True,
    }
    town.call(f"POST volunteers/{town.fang.id}/merge", **merge)
    assert len(town.call("GET findings?kind=own_approval")["items"]) == 1
    page = town.browser(approver).get(f"/office/back-entries/batches/{batch.rpartition('/')[2]}")
    assert "Not counted" in page.text
    assert "Reversed" not in page.text

    town.call(f"POST {batch}/reverse", reason="登记错了月份")
    assert town.call("GET findings?kind=own_approval")["items"] == []
    town.call(f"POST volunteers/{town.fang.id}/unmerge", reason="不是同一个人")

    assert town.minutes(town.fang) == minutes_before
    town.verify()


@pytest.mark.parametrize("change", ["corrected", "reversed"])
def test_undoing_a_merge_leaves_no_row_for_the_profile_that_never_came(town, change):
    held = Held(town)
    merge(town, town.lan, town.sun)
    if change == "corrected":
        held.correct(start=at(26, 9), end=at(26, 11))
    else:
        town.call(f"POST {held.batch}/reverse", reason="登记错了")

    town.call(f"POST volunteers/{town.lan.id}/unmerge", reason="不是同一个人")

    rows = town.call(f"GET rosters?shift_id={held.shift_id}")["items"]
    assert town.sun.id not in {row["volunteer_id"] for row in rows}
    town.verify()


@pytest.mark.parametrize("reversed_when", ["before", "while merged", "after"])
@pytest.mark.parametrize("names", ["lan sun", "lan fang", "fang lan"])
def test_a_reversed_batch_leaves_each_separated_profile_her_own_status(town, names, reversed_when):
    """Of the three, only Fang was planned."""
    duplicate, kept = (getattr(town, name) for name in names.split())
    people = (town.fang, town.lan, town.sun)
    batch = town.submit(*(town.line(13, person) for person in people), **ALONE)

    def reverse_if(moment):
        if moment == reversed_when:
            town.call(f"POST {batch}/reverse", reason="登记错了")

    reverse_if("before")
    merge(town, duplicate, kept)
    reverse_if("while merged")
    town.call(f"POST volunteers/{duplicate.id}/unmerge", reason="不是同一个人")
    if reversed_when == "after":
        assert {status for status, *_ in town.roster(13).values()} == {"accepted"}
        assert [town.minutes(person) for person in people] == [SHIFT_MINUTES] * 3
    reverse_if("after")

    rows = town.call(f"GET rosters?shift_id={town.shift_ids[13]}")["items"]
    statuses = {row["volunteer_id"]: row["status"] for row in rows}
    assert [statuses[person.id] for person in people] == ["accepted", "cancelled", "cancelled"]
    page = town.browser().get(f"/office/rosters?shift_id={town.shift_ids[13]}")
    assert text(page, "#roster tbody").count("No attendance") == 2
    assert [town.minutes(person) for person in people] == [0, 0, 0]
    town.verify()
