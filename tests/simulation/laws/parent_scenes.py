"""One scene for each kind of record that has others under it; see ``parents``.

The scenes are recorded in March 2026 and changed in January 2027.
"""

import re
from collections.abc import Callable
from typing import Any

from services.registers.casework.families.cases.families import FAMILIES, PAIRINGS
from services.registers.core.figures.cases.indicators import INDICATOR
from services.registers.planning.plans.cases.items import TASKS
from services.registers.records.awards.cases.rounds import ROUNDS
from services.registers.records.committee.cases.records import MEMBERS, TERMS
from services.registers.records.projects.cases.calls import CALLS
from services.registers.records.projects.cases.projects import PROJECTS
from services.registers.records.venues.cases.types import VENUE_TYPES
from services.registers.records.venues.cases.venues import VENUES
from shared.contracts.activity_fields import SUPPORT_VISIT
from tests.simulation.cast import Person
from tests.simulation.county import County
from tests.simulation.features.programme import build_shift, publish
from tests.simulation.laws.parents import Change, Scene

_WITHOUT_CHILDREN = (
    *("expense", "committee_duty", "visit", "gift", "screening", "pause", "reported", "return"),
    *("evaluation", "training", "honour", "finding", "objection", "award_objection", "freeze"),
    *("desk_member", "transfer"),
)
WITHOUT_SCENE = {
    **dict.fromkeys(_WITHOUT_CHILDREN, "Nothing is recorded under it."),
    **dict.fromkeys(("help_request", "incident"), "Its steps are its own history."),
    "application": "Its project or star exists only once it can no longer be edited.",
    "nomination": "Its objections hang on a public notice, which an edit starts again.",
    "monitored_indicator": "Its values are read by year, which it does not have.",
    "office_notice": "It has no editable field; see features/returns.py.",
    "succession": "It has no editable field; see features/organisations.py.",
    "custom_register": "Its columns are edited by features/custom_registers.py.",
}
"""The kinds of case that need no scene, each with the reason."""

_YEAR = "first=2026-01-01&last=2026-12-31"


def _cadre(county: County) -> Person:
    return county.person("Hill coordinator Sun")


def _village_id(county: County) -> str:
    return county.organisation("Hill Village").id


def _create(county: County, path: str, **body: Any) -> dict:
    created = county.call(_cadre(county), f"POST {path}", **body)
    county.bus.settle()
    return created


def _create_own(county: County, path: str, **body: Any) -> dict:
    return _create(county, path, organisation_id=_village_id(county), **body)


def _hold_activity(county: County, title: str, **links: Any) -> dict:
    times = {"start": "2026-02-10T09:00:00+08:00", "end": "2026-02-10T11:00:00+08:00"}
    body = {"title": title, "kind": "普法", "address": "文化礼堂", "results": {"guests": 30}}
    return _create_own(county, "activities/held", **body, **times, **links)


def _register(county: County, name: str, year: int = 2026) -> str:
    return f"registers/{name}?organisation_id={_village_id(county)}&year={year}"


def _figure(county: County, query: str) -> str:
    return f"figures?{query}&{_YEAR}&organisation_id={_village_id(county)}"


def _sum_column(name: str, *columns: str) -> Callable[[County], object]:
    def read(county: County) -> object:
        rows = county.call(_cadre(county), f"GET {_register(county, name)}")["items"]
        return [sum(row.get(column) or 0 for row in rows) for column in columns]

    return read


def _find_on_page(path: str, pattern: str) -> Callable[[County], object]:
    def read(county: County) -> object:
        page = county.read_page(_cadre(county), path)
        words = " ".join(re.sub(r"(?s)<form.*?</form>|<[^>]+>", " ", page).split())
        return sorted({*re.findall(pattern, words)})

    return read


def project(county: County) -> Scene:
    dates = {"starts": "2026-01-05", "ends": "2026-12-20"}
    body = {"title": "阅读角", "yuan": 9000, "budget": "图书 3000", **dates}
    key = _create_own(county, "projects", **body)["project_id"]
    spent = {"reason": "绘本", "yuan": 1234, "day": "2026-02-10", "budget_line": "图书"}
    _create(county, "expenses", project_id=key, **spent)
    _hold_activity(county, "故事会", belongs_to=[key])
    return Scene(
        path=f"projects/{key}",
        actor=_cadre(county),
        case_type=PROJECTS,
        child="绘本",
        count_children=_find_on_page(f"/desk/projects/{key}", r"[\d,]+ used|3,000 [\d,]+|故事会"),
        past=[_register(county, "projects")],
        # Closing is dated by the planned end, which lies in last year.
        columns={"close": ["state"]},
        corrections=["drop"],
    )


def venue(county: County) -> Scene:
    body = {"title": "河畔之家", "type": "women", "address": "老街8号", "opened_on": "2026-01-05"}
    body |= {"level": "city", "keeper_id": county.person("Mei").id}
    key = _create_own(county, "places", **body)["place_id"]
    _hold_activity(county, "剪纸课", place_id=key)
    shifts = [build_shift(county.from_now(days=330))]
    village = county.organisation("Hill Village")
    publish(county, _cadre(county), village, title="剪纸展", place_id=key, shifts=shifts)
    criteria = [field.name for field in VENUES.fields if field.kind == "yes"]
    return Scene(
        path=f"places/{key}",
        actor=_cadre(county),
        case_type=VENUES,
        child="剪纸",
        count_children=_sum_column("places", "sessions", "people"),
        past=[_register(county, "places"), _figure(county, "what=place&when=standing")],
        dated=["level", "keeper_id", "address", "rooms", "hours", *criteria],
        columns=dict.fromkeys(criteria, ("standard",)),
        corrections=["opened_on", "model_on", "keeper_since", "until", "void"],
    )


def venue_type(county: County) -> Scene:
    key = _create_own(county, "venue-types", title="巾帼书屋")["venue_type_id"]
    _create_own(county, "places", title="山村书屋", type="巾帼书屋", address="老街9号")
    return Scene(
        path=f"venue-types/{key}",
        actor=_cadre(county),
        case_type=VENUE_TYPES,
        past=[_register(county, "places"), _figure(county, f"what=place&kind={key}&when=standing")],
        columns={"title": ["type"]},
    )


def plan_item(county: County) -> Scene:
    body = {"title": "普法", "year": 2026, "first_month": 2, "last_month": 6, "sessions": 6}
    key = _create_own(county, "tasks", **body)["task_id"]
    _hold_activity(county, "法治讲堂", belongs_to=[key])
    return Scene(
        path=f"tasks/{key}",
        actor=_cadre(county),
        case_type=TASKS,
        child="法治讲堂",
        count_children=_find_on_page(f"/desk/tasks/{key}", "法治讲堂"),
        past=[_register(county, "activities")],
    )


def call(county: County) -> Scene:
    body = {"title": "微创投", "yuan": 10000, "starts": "2026-03-01", "apply_by": "2026-04-01"}
    key = _create_own(county, "calls", **body)["call_id"]
    dates = {"starts": "2026-05-01", "ends": "2026-11-01"}
    _create_own(county, "applications", call_id=key, title="邻里厨房", yuan=4000, **dates)
    return Scene(
        path=f"calls/{key}",
        actor=_cadre(county),
        case_type=CALLS,
        count_children=_find_on_page(f"/desk/calls/{key}", "邻里厨房"),
    )


def _list_duties_in_office(county: County) -> object:
    """List the duties that lie within the office of the member under whom they count."""
    duties = county.call(_cadre(county), "GET committee-duties")["items"]
    in_office = []
    for duty in duties:
        seat = county.call(_cadre(county), f"GET committee-members/{duty['member_id']}")
        if seat["since"] <= duty["day"] <= (seat["until"] or duty["day"]):
            in_office.append(duty["text"])
    return in_office


def committee_term(county: County) -> Scene:
    dates = {"starts": "2026-01-05", "ends": "2031-01-04"}
    key = _create_own(county, "committee-terms", ordinal=5, **dates)["committee_term_id"]
    member = {"name": "王秀兰", "post": "member", "workplace": "卫生室"}
    seat = _create(county, "committee-members", term_id=key, **member)
    duty = {"day": "2026-02-10", "kind": "visit", "text": "走访老人"}
    _create(county, "committee-duties", member_id=seat["committee_member_id"], **duty)
    return Scene(
        path=f"committee-terms/{key}",
        actor=_cadre(county),
        case_type=TERMS,
        count_children=_list_duties_in_office,
        past=[_register(county, "committee")],
        columns={"ordinal": ["term"], "starts": ["day"], "end": ["until"]},
    )


def committee_member(county: County) -> Scene:
    [seat] = county.call(_cadre(county), "GET committee-members")["items"]
    path = f"committee-members/{seat['committee_member_id']}"
    leaving = {"day": "2027-01-05", "reason": "工作调动"}
    return Scene(
        path=path,
        actor=_cadre(county),
        case_type=MEMBERS,
        changes=[Change("late leave", f"POST {path}/leave", leaving, (f"POST {path}/reopen", {}))],
        count_children=_list_duties_in_office,
        past=[_register(county, "committee")],
        dated=["workplace"],
        columns={"is_delegate": ["post"], "leave": ["until"]},
    )


def award_round(county: County) -> Scene:
    dates = {"starts": "2026-03-01", "nominate_by": "2026-04-01"}
    body = {"title": "好邻居", "level": "village", "nominee_type": "person", "places": 2, **dates}
    key = _create_own(county, "awards", **body)["award_id"]
    nominee = {"volunteer_id": county.person("Mei").id, "deeds": "常年照顾邻居老人，" * 8}
    _create(county, "nominations", award_id=key, **nominee)
    return Scene(
        path=f"awards/{key}",
        actor=_cadre(county),
        case_type=ROUNDS,
        count_children=_find_on_page(f"/desk/awards/{key}", "林梅"),
    )


def indicator(county: County) -> Scene:
    key = _create_own(county, "indicators", title="菜园", unit="亩", kind="amount")["indicator_id"]
    _create_own(county, "reported", fact=key, number=12, day="2026-02-10", paper="报表")
    return Scene(
        path=f"indicators/{key}",
        actor=_cadre(county),
        case_type=INDICATOR,
        past=[_figure(county, f"take=sum:value&what=reported&kind={key}")],
    )


def family(county: County) -> Scene:
    body = {"name": "李桂芳", "address": "老街1号", "types": ["illness"], "consent": "self"}
    body["members"] = [{"name": "李小花", "birth_date": "2015-04-02"}]
    key = _create_own(county, "families", **body)["family_id"]
    _create(county, "visits", family_id=key, day="2026-03-09", outcome="seen")
    visit = {"family_id": key, "day": "2027-01-05", "outcome": "seen"}
    return Scene(
        path=f"families/{key}",
        actor=_cadre(county),
        case_type=FAMILIES,
        changes=[Change("a new visit", "POST visits", visit)],
        count_children=lambda county: county.call(
            _cadre(county), f"GET {_figure(county, 'what=visit')}"
        )["value"],
        past=[_register(county, "families"), _register(county, "children")],
        dated=["types", "phone", "address", "members", "registered_address", "consent"],
        corrections=["members", "consent", "age_group", "birth_date"],
    )


def pairing(county: County) -> Scene:
    body = {"name": "周春梅", "types": ["elderly"], "consent": "self"}
    pair = {"family_id": _create_own(county, "families", **body)["family_id"]}
    key = _create(county, "pairings", volunteer_id=county.person("Mei").id, **pair)["pairing_id"]
    return Scene(
        path=f"pairings/{key}",
        actor=_cadre(county),
        case_type=PAIRINGS,
        past=[_register(county, "pairings")],
        dated=["volunteer_id", "every_days"],
        corrections=["started_on"],
    )


def register_row(county: County) -> Scene:
    """The parent is the village that a row names."""
    cadre = county.person("East coordinator Zheng")
    columns = [{"name": "名称"}, {"name": "所在村", "kind": "organisation"}]
    columns += [{"name": "产值", "kind": "number", "unit": "万元"}, {"name": "备注"}]
    body = {"title": "巾帼工坊", "unit": "家", "counting": "stock", "columns": columns}
    body["organisation_id"] = county.organisation("East Town").id
    key = county.call(cadre, "POST custom-registers", **body)["custom_register_id"]
    rows = f"custom-registers/{key}/rows"
    values = {"c1": "竹编坊", "c2": _village_id(county), "c3": "5", "c4": "手工"}
    row = county.call(cadre, f"POST {rows}", organisation_id=_village_id(county), values=values)
    path = f"{rows}/{row['custom_row_id']}"

    def is_under_named_village(county: County) -> bool:
        shown = county.call(cadre, f"GET {path}")
        return shown["organisation_id"] == shown["values"]["c2"]

    route = f"PATCH {path}"
    edits = {"c1": "草编坊", "c2": county.organisation("River Village").id, "c3": "8", "c4": "种植"}
    changes = [Change(key, route, {"values": {key: edits[key]}}) for key in edits]
    changes.append(Change("c3", route, {"values": {"c3": "9"}, "changed_on": "2026"}))
    return Scene(
        path=path,
        actor=cadre,
        changes=changes,
        count_children=is_under_named_village,
        past=[f"{rows}?period=2026-01-01_2026-12-31"],
        dated=["c3", "c4"],
        columns={"c2": ["organisation_id"]},
    )


def _patches(path: str, **values: Any) -> list[Change]:
    return [Change(name, f"PATCH {path}", {name: value}) for name, value in values.items()]


def team(county: County) -> Scene:
    leader_ids = [county.person("Mei").id]
    key = _create_own(county, "teams", name="夕阳红服务队", leader_ids=leader_ids)["team_id"]
    path = f"teams/{key}"
    edits = {"name": "晚霞服务队", "leader_ids": [county.person("Fang").id], "status": "dissolved"}
    return Scene(
        path=path,
        actor=_cadre(county),
        changes=_patches(path, founded_on="2025-05-01", **edits),
        past=[_register(county, "teams")],
        columns={"name": ["title"], "founded_on": ["day"]},
    )


def activity(county: County) -> Scene:
    key = _hold_activity(county, "义务理发", closed=False)["activity_id"]
    path = f"activities/{key}"
    return Scene(
        path=path,
        actor=_cadre(county),
        changes=[
            Change("belongs_to", f"PUT {path}/belongs-to", {"belongs_to": []}),
            Change("nature", f"PUT {path}/nature", {"nature": SUPPORT_VISIT}),
        ],
        count_children=_sum_column("activities", "sessions", "people"),
        past=[_register(county, "activities")],
    )


def organisation(county: County) -> Scene:
    path = f"organisations/{_village_id(county)}"
    town_id = county.organisation("East Town").id
    names = ("activities", "places", "projects", "committee", "teams")
    return Scene(
        path=path,
        actor=county.administrator,
        changes=_patches(path, name="青山村妇联", parent_id=county.organisation("West Town").id),
        past=[f"registers/{name}?organisation_id={town_id}&year=2026" for name in names],
        columns={"name": ["organisation"]},
    )


SCENES = (
    *(project, venue, venue_type, plan_item, call, committee_term, committee_member),
    *(award_round, indicator, family, pairing, register_row, team, activity, organisation),
)
