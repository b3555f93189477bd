"""An office's own types of venue. ``village.neighbour`` coordinates another town."""

import io
from zipfile import ZipFile

from shared.contracts.activity_fields import WITHHELD_ADDRESS
from tests.integration.registers.committee.committee_helpers import form_with
from tests.integration.registers.desks import COUNTY, OTHER_TOWN, TOWN, VILLAGE, add_person
from tests.integration.registers.families.conftest import village
from tests.integration.registers.venues.import_helpers import import_table

__all__ = ["village"]
VENUE = {"title": "桂花小院", "type": "妇女微家", "address": "东街1号"}


def define(village, organisation_id=COUNTY, **values):
    body = {"title": "妇女微家", "organisation_id": organisation_id} | values
    return f"venue-types/{village.post('venue-types', village.county, **body)['venue_type_id']}"


def test_a_type_is_only_for_its_office_and_those_below(village):
    path, other = define(village, TOWN), village.neighbour
    assert "妇女微家" in village.browser().get("/desk/places/new").text
    assert "妇女微家" not in village.browser(other).get("/desk/places/new").text
    assert village.get("venue-types", other)["items"] == []
    assert village.call("GET", path, other).status_code == 403
    assert (
        village.refusal("places", other, organisation_id=OTHER_TOWN, **VENUE)
        == "unknown-venue-type"
    )
    assert village.call("PUT", path, json={"title": "改名"}).status_code == 403
    define(village, OTHER_TOWN)


def test_venues_and_the_report_follow_a_renamed_and_retired_type(village):
    path = define(village)
    key = village.post("places", organisation_id=VILLAGE, **VENUE)["place_id"]
    village.post("places", organisation_id=VILLAGE, **VENUE | {"type": "rights"})
    village.call("PUT", path, village.county, json={"title": "微家{甲}"})
    village.post(f"{path}/retire", village.county)
    form_with("type", village.browser().get(f"/desk/places/{key}/change")).submit(status=303)
    assert "微家{甲}" in village.browser().get(f"/places/{key}").text
    assert "妇女维权站1个、微家(甲)1个" in str(
        village.get("reports/2026", village.county)["sections"]
    )
    again = VENUE | {"type": "微家{甲}", "organisation_id": VILLAGE}
    assert village.refusal("places", **again) == "unknown-venue-type"


def test_unclear_and_unsafe_types_are_refused(village):
    path = define(village, is_shelter=True)
    names = ("妇女 微家", "Shelter", "维权站", "临时庇护点")
    refusals = [
        village.refusal("venue-types", title=name, organisation_id=VILLAGE) for name in names
    ]
    assert refusals == [*["venue-type-taken"] * 3, "shelter-not-marked"]
    unticked = village.call("PUT", path, village.county, json={"title": "妇女微家"})
    assert unticked.json["type"].endswith("shelter-type-fixed")
    key = village.post("places", organisation_id=VILLAGE, **VENUE)["place_id"]
    organiser = add_person(village.database, "组织者", VILLAGE, "organiser")
    opened = village.call("PUT", f"places/{key}", organiser, json=VENUE | {"type": "women"})
    assert opened.json["type"].endswith("shelter-needs-coordinator")


def test_own_types_and_shelters_are_imported_and_exported(village):
    define(village)
    table = (
        "名称,类型,地址\n桂花小院,妇女微家,东街1号\n暖阳,庇护所,西街2号\n驿站,志愿服务站,南街3号\n"
    )
    assert import_table(village, table)["accepted"] == 3
    key = village.database.places.find_one({"title": "驿站"})["_id"]
    shelter = {"title": "驿站", "type": "shelter", "address": "保密"}
    village.call("PUT", f"places/{key}", village.county, json=shelter)
    assert import_table(village, table)["repeated"] == 3
    assert {*village.database.places.distinct("address")} == {"东街1号", WITHHELD_ADDRESS}
    export = village.call("GET", f"exports/registers?organisation_id={COUNTY}", village.county)
    assert (
        import_table(village, ZipFile(io.BytesIO(export.data)).read("places.xlsx"))["repeated"] == 3
    )
    unknown = import_table(village, "名称,类型,地址\n书屋,巾帼书屋,北街4号\n")
    assert (unknown["refused"], len(unknown["questions"])) == (1, 1)


def test_the_form_preselects_her_office(village):
    page = village.browser(village.county).get("/desk/venue-types/new").html
    assert [option["value"] for option in page.select("#f-organisation_id [selected]")] == [COUNTY]


def test_the_list_does_not_repeat_its_filter_as_a_badge(village):
    define(village, TOWN)
    browser = village.browser()
    assert len(browser.get("/desk/venue-types").html.select(".case-row")) == 1
    assert not browser.get("/desk/venue-types").html.select(".case-row .badge")
    assert browser.get("/desk/venue-types", {"state": "all"}).html.select(".case-row .badge")


def test_retiring_is_not_the_main_action(village):
    page = village.browser(village.county).get(f"/desk/{define(village, TOWN)}").html
    assert page.select_one(".page-actions .btn-primary").text.strip() == "修改"
