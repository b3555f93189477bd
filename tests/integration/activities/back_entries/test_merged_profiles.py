"""A batch's line that a merge holds, because its volunteer approved it under another profile."""


def test_undoing_the_merge_does_not_credit_a_batch_that_was_reversed_meanwhile(town):
    approver = town.appoint(town.lan)
    minutes_before = town.minutes(town.fang)
    batch = town.submit(town.line(13, town.fang))
    town.approve(batch, approver)
    merge = {"into": approver.id, "reason": "当面核对过证件", "documents_checked": True}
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
