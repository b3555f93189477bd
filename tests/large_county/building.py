"""Grow the access matrix's county to the sizes that docs/guide/limits.md expects."""

from dataclasses import dataclass
from datetime import date, timedelta

from tests.access.office import Office
from tests.simulation.cast import Organisation
from tests.simulation.county import County
from tests.simulation.features.field_values import today
from tests.simulation.features.programme import create_draft, publish
from tests.simulation.features.uploads import Upload

_SURNAMES = "王李张刘陈杨黄赵吴周徐孙马朱胡郭何高林罗"
_GIVEN = "秀英桂兰玉梅淑芬美珍丽娟春花金凤素琴雪萍慧敏静"
_PLACES = "红青新东西南北安兴永福长丰和平白石金沙龙凤桃李柳"
_FEATURES = "星禾桥溪湖山岭塘湾田泉林园庄坪岗圩浦渡埠港堰"


@dataclass(frozen=True)
class Sizes:
    """A county's numbers. Each village has a venue and a team, and each town the same villages."""

    towns: int = 28
    villages_per_town: int = 24
    volunteers: int = 10_000
    left_off: int = 500
    merged: int = 500


def grow(office: Office, sizes: Sizes) -> None:
    """Add the records by import and by API, as an office does."""
    county = office.county
    towns = _add_villages(county, sizes)
    for town in towns:
        villages = county.db.volunteers["organisations"].distinct("name", {"parent_id": town.id})
        venue = {"Name": "妇女之家", "Type": "妇女之家"}
        venues = [venue | {"所属组织": name, "Address": f"{name[:-2]}委会"} for name in villages]
        _import(county, "places", town, venues)
        teams = [{"Team": f"{name[:-2]}巾帼服务队", "所属组织": name} for name in villages]
        _import(county, "teams", town, teams)
        numbers = range(towns.index(town), sizes.volunteers, len(towns))
        people = [
            _person(number, villages[number // len(towns) % len(villages)]) for number in numbers
        ]
        _import(county, "volunteers", town, people)
    _merge_and_leave_off(county, sizes)


def _import(county: County, kind: str, into: Organisation, rows: list[dict[str, str]]) -> None:
    job = Upload(kind, into, rows).send(county, county.administrator)
    assert (job["state"], job["accepted"]) == ("done", len(rows)), job


def _add_villages(county: County, sizes: Sizes) -> list[Organisation]:
    names = [f"{_PLACES[n % len(_PLACES)]}{_FEATURES[n // 3]}镇妇联" for n in range(sizes.towns)]
    rows = []
    for index, town in enumerate(names):
        rows.append({"组织名称": town, "层级": "乡镇", "上级组织": ""})
        for number in range(sizes.villages_per_town):
            village = f"{_PLACES[number]}{_FEATURES[(index + number) % len(_FEATURES)]}村妇联"
            rows.append({"组织名称": village, "层级": "村", "上级组织": town})
    _import(county, "organisations", county.organisation("the county"), rows)
    stored = county.db.volunteers["organisations"].find({"name": {"$in": names}})
    return [Organisation(row["name"], row["name"], "town", "", id=row["_id"]) for row in stored]


def _person(number: int, village: str) -> dict[str, str]:
    rest, surname = divmod(number, len(_SURNAMES))
    first, second = divmod(rest, len(_GIVEN))
    return {
        "Name": _SURNAMES[surname] + _GIVEN[first % len(_GIVEN)] + _GIVEN[second],
        "Birth date": (date(1955, 1, 1) + timedelta(days=number)).isoformat(),
        "Phone": f"1360{number:07}",
        "Consent": "是",
        "所属组织": village,
    }


def _merge_and_leave_off(county: County, sizes: Sizes) -> None:
    known = [person.id for person in county.people]
    people = county.db.volunteers["people"].find({"_id": {"$nin": known}}, ["_id"]).sort("_id", -1)
    ids = iter([row["_id"] for row in people])
    checks = {"reason": "当面核对过证件", "documents_checked": True, "phone_checked": True}
    for _ in range(sizes.merged):
        route = f"POST volunteers/{next(ids)}/merge"
        county.call(county.administrator, route, into=next(ids), **checks)
    for _ in range(sizes.left_off):
        route = f"PUT volunteers/{next(ids)}/name-choice"
        county.call(county.administrator, route, is_left_off=True)
    county.bus.settle()


def add_outdated_activities(office: Office) -> list[str]:
    """Return a draft and a published activity, whose choices are then no longer on offer."""
    county, clerk = office.county, office.callers["coordinator"]
    teams, places = county.db.volunteers["teams"], county.db.registers["places"]
    team = teams.find_one(sort=[("organisation_path", -1)])
    village_id = team["organisation_id"]
    venue = places.find_one({"organisation_id": village_id})
    village = Organisation("", "", "village", "", id=village_id)
    plan = {"organisation_id": county.organisation("the county").id, "year": int(today(county)[:4])}
    plan |= {"first_month": 1, "last_month": 12}
    item_ids = [
        county.call(clerk, "POST tasks", title=title, **plan)["task_id"]
        for title in ("关爱老人", "环境整治")
    ]
    county.bus.settle()
    links = {"place_id": venue["_id"], "team_ids": [team["_id"]], "belongs_to": item_ids}
    activities = [add(county, clerk, village, **links) for add in (create_draft, publish)]

    county.call(clerk, f"PATCH teams/{team['_id']}", status="dissolved")
    county.call(clerk, f"POST places/{venue['_id']}/leave")
    county.call(clerk, f"POST tasks/{item_ids[0]}/finish")
    county.bus.settle()
    successor = county.db.volunteers["organisations"].find_one(
        {"level": "village", "_id": {"$ne": village_id}}, sort=[("path", -1)]
    )
    merger = {"from_organisation_id": village_id, "to_organisation_id": successor["_id"]}
    county.call(county.administrator, "POST successions", hands_over=True, reason="并村", **merger)
    county.bus.settle()
    return [activity["activity_id"] for activity in activities]
