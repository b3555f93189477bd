"""Back-entries of profiles that are merged, and separated again."""

import pytest

from tests.integration.activities.back_entries.held_activity import ALONE, Held
from tests.integration.activities.back_entries.town import at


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
