"""Visit hours and gifts are checked again when they are confirmed or handed over.

``village`` (village.py) calls the API and opens pages as the village's coordinator. ``refusal``
returns the problem type of a refused POST. The clock starts on 28 September 2026.
"""


def test_a_coordinator_confirms_a_visit_only_up_to_the_day_of_a_death(village, clock):
    volunteer = village.add_volunteer("甲")
    pairing_id = village.pair(village.add_family(), volunteer)
    key = village.post("visits/start", volunteer, pairing_id=pairing_id)["visit_id"]
    clock.advance(minutes=50)
    village.post(f"visits/{key}/end", volunteer, outcome="seen")
    village.replicate(volunteer, status="left", closed="deceased", died_on="2026-09-27")
    [pending] = village.get("visits/pending")["items"]
    assert [row["blocks"] for row in pending["unmet_conditions"]] == [True]
    assert "已于2026年9月27日去世" in village.browser().get(f"/desk/visits/{key}").text
    reviewed = [{name: pending[name] for name in ("visit_id", "started_at", "ended_at")}]
    assert village.refusal("visits/confirmations", visits=reviewed) == "dated-after-death"
    village.replicate(volunteer, died_on="2026-09-28")
    assert village.post("visits/confirmations", visits=reviewed) == {"confirmed": 1}


def test_a_coordinator_can_only_void_a_gift_planned_for_a_closed_family(village):
    family_id = village.add_family()
    gift = village.post("gifts", family_id=family_id, kind="gift", cash=200, planned=True)
    path = f"gifts/{gift['gift_id']}"
    assert village.get(path)["unmet_conditions"] == []
    village.post(f"families/{family_id}/close", reason="已迁出")
    assert "该家庭已结案" in village.browser().get(f"/desk/{path}/hand_over").text
    assert village.refusal(f"{path}/hand_over") == "care-ended"
    assert village.post(f"{path}/void", reason="已迁出")["status"] == "void"
