"""What the report says of the targets that are tied to a register."""

from shared.contracts.hours_rewards import HonourAwarded
from tests.integration.registers.office_records import organisation_tree
from tests.integration.registers.plans.plan_text_helpers import call, office
from tests.unit.registers.sample_events import TOWN, TOWN_PATH, event

__all__ = ["call", "office", "organisation_tree"]


def save_plan(call, *lines, measure=None):
    """Import an item a line, and tie its target as proposed or to ``measure``."""
    numbered = (f"{number}、{line}" for number, line in enumerate(lines, 1))
    text = "\n".join(["2026年工作计划", *numbered])
    draft = call("POST", "plans/drafts", {"year": 2026, "text": text}).json
    items = {key: {"title": item["title"]} for key, item in draft["items"].items()}
    targets = {
        key: {"amount": target["amount"], "measure": measure or target["measure"]}
        for key, target in draft["targets"].items()
    }
    body = {"year": 2026, "whole_year": True, "items": items, "targets": targets}
    assert call("POST", f"plans/drafts/{draft['draft_id']}/save", body).status_code == 200


def add_venues(call, *types):
    for number, kind in enumerate(types):
        body = {"title": f"阵地{number}", "type": kind, "address": "文化路2号"}
        assert call("POST", "places", body | {"organisation_id": TOWN}).status_code == 201


def date_venue(call, venue, opened_on):
    body = {name: venue[name] for name in ("title", "type", "address")}
    return call("PUT", f"places/{venue['place_id']}", body | {"opened_on": opened_on}).status_code


def report_text(office):
    return office.get(f"/desk/report/2026?organisation_id={TOWN}&lang=zh").html.main.get_text()


def test_each_type_of_venue_is_told_under_its_own_item(call, office):
    save_plan(call, "扶持妇女创业。创建巾帼示范基地1个。", "建好基层阵地。新建妇女之家1个。")
    add_venues(call, "base", "women", "children")
    text = report_text(office)
    assert "扶持妇女创业。现有巾帼示范基地1个。" in text
    assert "建好基层阵地。现有妇女之家1个、儿童之家1个。" in text


def test_a_doubtful_tie_is_neither_met_nor_missed(call, office):
    lines = ("选树典型。表彰优秀巾帼志愿者1名。", "关爱家庭。走访困难家庭90户。")
    save_plan(call, *lines, measure="new_venues_women")
    add_venues(call, "women")
    text = report_text(office)
    assert "现有妇女之家1个。" in text
    assert "选树典型。" not in text
    assert "的目标" not in text
    assert "90个" not in text


def test_only_a_venue_with_an_opening_date_is_new(call, office):
    save_plan(call, "建好基层阵地。12月底前新建妇女之家2个。")
    add_venues(call, "women", "women")
    assert "的目标" not in report_text(office)
    first, second = call("GET", "places").json["items"]
    for venue in (first, second):
        assert date_venue(call, venue, "2026-01") == 200
    assert "新建妇女之家2个，达到全年2个的目标。" in report_text(office)
    assert date_venue(call, first, "2099") == 422


def test_an_undated_venue_withholds_the_shortfall(call, office, clock):
    save_plan(call, "建好基层阵地。新建妇女之家2个。")
    add_venues(call, "women")
    clock.now = clock.now.replace(year=2027, month=1, day=5)
    assert not call("GET", "reports/2026").json["shortfalls"]
    [venue] = call("GET", "places").json["items"]
    assert date_venue(call, venue, "2019") == 200
    assert call("GET", "reports/2026").json["shortfalls"]


def test_a_higher_body_s_honour_is_not_the_office_s_own_commendation(call, deliver):
    save_plan(call, "选树典型。表彰优秀巾帼志愿者2名。")
    honour = {"date": "2026-01-02", "organisation_path": TOWN_PATH}
    deliver(
        [
            event(HonourAwarded, **honour, honour_id=key, volunteer_id=key, level=level)
            for key, level in (("1" * 24, "town"), ("2" * 24, "city"))
        ]
    )
    [item] = call("GET", "plans/2026").json["items"]
    [target] = item["indicator_targets"]
    assert target["reached"] == 1
