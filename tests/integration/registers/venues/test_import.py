"""Import venues from an office's list. ``village.county`` coordinates the whole county."""

import io
from operator import itemgetter
from zipfile import ZipFile

from tests.integration.imports.office import AWKWARD
from tests.integration.registers.desks import COUNTY, OTHER_TOWN, VILLAGE
from tests.integration.registers.families.conftest import village
from tests.integration.registers.venues.import_helpers import import_table

__all__ = ["village"]


def test_namesakes_in_two_villages_keep_their_units_and_partial_dates(village):
    for key, name in ((VILLAGE, "青禾村妇联"), (OTHER_TOWN, "红星村妇联")):
        village.database.organisations.update_one({"_id": key}, {"$set": {"name": name}})
    table = (
        "名称,所在村,地址,建成时间,面积（㎡）,签到范围\n"
        "妇女之家,青禾村,村委会,2016年,60,0.2公里\n妇女之家,红星村,村委会,2018年3月,,150米\n"
    )
    assert import_table(village, table)["accepted"] == 2
    fields = ("organisation_id", "type", "since", "since_period", "rooms", "radius")
    assert {tuple(map(venue.get, fields)) for venue in village.database.places.find()} == {
        (VILLAGE, "women", "2016-12-31", "2016", "面积60平方米", 200),
        (OTHER_TOWN, "women", "2018-03-31", "2018-03", "", 150),
    }
    assert import_table(village, table)["repeated"] == 2


def test_a_namesake_at_another_address_is_a_question_unless_the_venue_has_moved(village):
    table = "名称,类型,地址\n爱心驿站,巾帼志愿服务站,{}\n"
    assert import_table(village, table.format("东街1号"))["accepted"] == 1
    job = import_table(village, table.format("西街2号"))
    assert (job["repeated"], job["refused"], len(job["questions"])) == (0, 1, 1)
    moved = {"title": "爱心驿站", "type": "station", "address": "南街3号"}
    path = f"places/{village.database.places.find_one()['_id']}"
    assert village.call("PUT", path, village.county, json=moved).status_code == 200
    assert import_table(village, table.format("东街1号"))["repeated"] == 1


def test_all_problems_of_a_venue_show_at_once(village):
    job = import_table(village, "名称,类型,地址,所在村,负责人\n小屋,书屋,村口,无此村,查无此人\n")
    assert {problem["column"] for problem in job["problems"]} == {"类型", "所在村", "负责人"}


def test_move_out_keeps_a_year_of_opening_and_awkward_texts(village):
    import_table(village, "名称,地址,建成年份\n妇女之家,村委会,2016\n")
    for text in AWKWARD:
        texts = dict.fromkeys(("title", "address", "rooms", "hours"), text)
        details = {"type": "children", "level": "city", "until": "2031-01-01", "radius": 150}
        village.post("places", village.county, organisation_id=VILLAGE, **texts, **details)

    def stored():
        rows = village.database.places.find({}, {"_id": 0, "outbox": 0, "commands": 0})
        return sorted(
            ({k: v for k, v in row.items() if v} for row in rows), key=itemgetter("title")
        )

    before = stored()
    archive = village.call("GET", f"exports/registers?organisation_id={COUNTY}", village.county)
    village.database.places.delete_many({})
    import_table(village, ZipFile(io.BytesIO(archive.data)).read("places.xlsx"))
    assert stored() == before
