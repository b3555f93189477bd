"""Ten sentences of a county's report for a year, word by word and number by number.

Facts come as the other services tell them, and by the service's own API. Then a correction comes,
and all of it again: twice, in disorder.
"""

import io
import re
from collections.abc import Callable, Iterator, Sequence
from datetime import UTC, datetime, timedelta
from typing import Any

import pytest
from docx import Document
from flask.testing import FlaskClient

from services.registers.store import Store
from shared.contracts.envelope import Event
from shared.ids import id_from
from tests.integration.registers.conftest import Deliver, in_disorder
from tests.integration.registers.desks import KEYS
from tests.unit.registers import sample_events
from tests.unit.registers.sample_events import ABOVE, TOWN, activity, attendance, credit, event

Plain = dict[str, Any]
Ask = Callable[..., Plain]
YEAR = "/api/v1/reports/2026"
NEW_YEAR = datetime(2026, 1, 5, 1, 0, tzinfo=UTC)
LAST_YEAR = NEW_YEAR - timedelta(days=200)


def split(total: int, parts: int) -> list[int]:
    return [total // parts + (n < total % parts) for n in range(parts)]


def days(count: int) -> Iterator[datetime]:
    return (NEW_YEAR + timedelta(days=10 * n % 310) for n in range(count))


@pytest.fixture
def store(store: Store) -> Store:
    return Store(store.database, KEYS)


@pytest.fixture
def ask(client: FlaskClient, bearer: Callable[..., dict[str, str]], deliver: Deliver) -> Ask:
    """A coordinator of the county, which stands there."""
    known = {"organisation_id": TOWN, "path": ABOVE, "level": "county", "name": "文溪县妇女联合会"}
    deliver(
        [
            event(
                sample_events.volunteers.OrganisationChanged, **known, status="active", at=LAST_YEAR
            )
        ]
    )
    who = bearer("a" * 24, [("coordinator", ABOVE)])

    def asked(path: str, body: Any = None) -> Plain:
        way = "GET" if body is None else "POST"
        answer = client.open(path, method=way, json=body, headers=who)
        assert answer.status_code < 300, answer.json
        return answer.json if answer.is_json else {"file": answer.data}

    return asked


def report(ask: Ask, **facts: int) -> None:
    """What no record tells, each with its paper."""
    for fact, number in facts.items():
        body = {"organisation_id": TOWN, "fact": fact, "number": number, "day": "2026-12-31"}
        ask("/api/v1/reported", {**body, "paper": "业务部门年报"})


def reworded(ask: Ask, beginning: str, text: str) -> None:
    """Rewrite the sentence with this beginning; {clause} inserts one of its live figures."""
    names = [one["name"] for one in ask(YEAR)["sentences"] if one["text"].startswith(beginning)]
    template = re.sub(r"\{(~?)(\w+)}", lambda m: "{{" + f"{m[1]}{names[0]}.{m[2]}" + "}}", text)
    ask(f"{YEAR}/sentences", {"name": names[0], "text": template})


def figures_of(ask: Ask, text: str) -> list[float]:
    """Those of a sentence that stands in Word; each is what its own list comes to."""
    paper = Document(io.BytesIO(ask(f"{YEAR}?format=docx")["file"]))
    assert sum(text in line.text for line in paper.paragraphs) == 1
    [found] = [one for one in ask(YEAR)["sentences"] if one["text"] == text]
    told = [figure["value"] for figure in found["figures"]]
    assert [counted(ask, figure["lines"]) for figure in found["figures"]] == told
    return told


def counted(ask: Ask, address: str) -> float:
    """What the list of a figure comes to when its lines are read one by one."""
    items: list[Plain] = []
    cursor: str | None = ""
    while cursor is not None:
        more = f"&cursor={cursor}" if cursor else ""
        page = ask(f"{address}&limit=200{more}")
        items, cursor = items + page["items"], page["next_cursor"]
    if "share=" in address:
        return float(page["value"])
    take = address.partition("take=")[2].partition("&")[0].replace("%3A", ":")
    if take == "rows":
        return len(items)
    if take == "different:who":
        return len({one["volunteer_id"] for one in items})
    field = take.removeprefix("sum:")
    if field.startswith("goods."):
        return sum(sum(one.get("goods", {}).values()) for one in items)
    return sum(one.get(field, 0) for one in items) / (100 if field == "fen" else 1)


def talks(item: str, guests: Sequence[int], leaflets: Sequence[int] = ()) -> list[Event]:
    """A session each, closed with what it came to."""
    found = []
    for n, (number, start) in enumerate(zip(guests, days(len(guests)), strict=True)):
        goods = {"资料": leaflets[n]} if leaflets else {}
        results = {"guests": number, "goods": goods, "fen": 0}
        found += [
            activity(f"{item}-{n}", start, belongs_to=[item]),
            activity(f"{item}-{n}", start, belongs_to=[item], revision=2, results=results),
        ]
    return found


def planned(ask: Ask, title: str, **values: Any) -> str:
    body = {"title": title, "organisation_id": TOWN, "year": 2026, **values}
    return str(ask("/api/v1/tasks", {**body, "first_month": 1, "last_month": 12})["task_id"])


def test_1_lectures(ask: Ask, deliver: Deliver) -> None:
    item = planned(ask, "男女平等基本国策讲座")
    told = talks(item, split(1312, 12), split(9800, 12))
    deliver(told)
    assert figures_of(ask, "男女平等基本国策讲座12场，受益1312人次，发放资料9800份。") == [
        12,
        1312,
        9800,
    ]
    text = "男女平等基本国策讲座12场，参与1300多人，发放资料近万份。"
    reworded(
        ask, "男女平等", "男女平等基本国策讲座{sessions}场，参与{~guests}人，发放资料{~资料}份。"
    )
    assert figures_of(ask, text) == [12, 1312, 9800]
    results = {"guests": 210, "goods": {"资料": 816}, "fen": 0}
    corrected = activity(
        f"{item}-11", [*days(12)][11], belongs_to=[item], revision=3, results=results
    )
    deliver(in_disorder([*told, corrected]))
    assert figures_of(ask, text.replace("1300", "1400")) == [12, 1413, 9800]


def test_2_courses(ask: Ask, deliver: Deliver) -> None:
    terms, told = {"qualification": None, "share": 80, "months": None}, []
    for n, (learners, start) in enumerate(zip(split(4867, 33), days(33), strict=True)):
        told.append(activity(f"c{n}", start, course=terms))
        told += [attendance(f"c{n}", start, f"p{who}", gives="training") for who in range(learners)]
    deliver(told)
    assert figures_of(ask, "举办33期培训4867人次。") == [33, 4867]
    reworded(ask, "举办33期", "全年举办{courses}期培训{learners}人次。")
    absent = attendance("c0", NEW_YEAR, "p0", revision=2, gives="training", void=True)
    deliver(in_disorder([*told[:600], absent]))
    assert figures_of(ask, "全年举办33期培训4866人次。") == [33, 4866]


def test_3_help(ask: Ask) -> None:
    report(ask, visits=50, calls=45, legal_aid=20, handled=95)
    assert figures_of(ask, "接待来信来访50人次、来电45人次，法律援助20人，处理率100%。") == [
        50,
        45,
        20,
        100,
    ]


def test_4_gifts(ask: Ask) -> None:
    report(ask, consoled=228, consolation_money=527_500, parcels=12)
    assert figures_of(ask, "慰问228人次，发放慰问金52.75万元，母亲邮包12个。") == [228, 527_500, 12]


def test_5_children(ask: Ask) -> None:
    report(ask, children_visits=55, children_money=713_000, children=505)
    assert figures_of(ask, "儿童慰问与结对活动55次，赠物71.3万元，受益505人。") == [
        55,
        713_000,
        505,
    ]
    text = "儿童慰问与结对活动55次，赠物70多万元，受益505人。"
    reworded(ask, "儿童慰问", "儿童慰问与结对活动{visits}次，赠物{~gifts}，受益{children}人。")
    assert figures_of(ask, text) == [55, 713_000, 505]


def test_5_children_from_records(ask: Ask, deliver: Deliver, store: Store) -> None:
    items = [planned(ask, title, for_children=True) for title in ("六一慰问", "爱心妈妈结对")]
    results = {"guests": 30, "goods": {}, "fen": 120_000}
    deliver(
        [
            *talks(items[0], [20, 20]),
            activity("both", NEW_YEAR, belongs_to=items, results=results),
            activity("other", NEW_YEAR, belongs_to=[planned(ask, "讲座")], results=results),
            activity("scheduled", datetime(2026, 12, 30, tzinfo=UTC), belongs_to=items),
        ]
    )
    store.database.people.insert_one({"_id": "a" * 24, "status": "active"})
    family = {"name": "林小雨", "types": ["left_behind"], "consent": "guardian"}
    link = {"family_id": ask("/api/v1/families", family | {"organisation_id": TOWN})["family_id"]}
    ask("/api/v1/visits", link | {"outcome": "seen"})
    ask("/api/v1/gifts", link | {"kind": "gift", "goods": "书包", "goods_value": 80})

    def text_and_rows() -> tuple[str, list[int]]:
        [sentence] = [row for row in ask(YEAR)["sentences"] if row["name"] == "children"]
        lists = [ask(figure["lines"])["items"] for figure in sentence["figures"]]
        return sentence["text"], [*map(len, lists)]

    assert text_and_rows() == ("儿童慰问与结对活动4次，赠物1280元，受益1人。", [4, 2, 1])
    ask(f"/api/v1/tasks/{items[0]}/drop", {})
    assert text_and_rows() == ("儿童慰问与结对活动2次，赠物1280元，受益1人。", [2, 2, 1])


def test_6_parents(ask: Ask, deliver: Deliver) -> None:
    item = planned(ask, "家教巡回讲座")
    told = talks(item, split(9617, 40))
    deliver(in_disorder(told))
    assert figures_of(ask, "家教巡回讲座40场，受益9617人次。") == [40, 9617]
    cancelled = activity(f"{item}-0", NEW_YEAR, revision=3, status="cancelled")
    deliver([cancelled, *told])
    assert figures_of(ask, "家教巡回讲座39场，受益9376人次。") == [39, 9376]


def test_7_places(ask: Ask) -> None:
    for n in range(98):
        kind = {"type": "women", "level": "county"} if n < 10 else {"type": "children"}
        body = {"title": f"阵地{n}", "organisation_id": TOWN, "address": f"文溪路{n}号", **kind}
        ask("/api/v1/places", body)
    assert figures_of(ask, "打造10个妇女之家示范点；建有儿童之家88个。") == [10, 88]


def test_8_posts(ask: Ask) -> None:
    report(ask, posts_county=11, posts_city=4, posts_province=2)
    assert figures_of(ask, "表彰巾帼文明岗县级11个，市级4个，省级2个。") == [11, 4, 2]


def test_9_organisations(ask: Ask, deliver: Deliver) -> None:
    told = [
        event(
            sample_events.volunteers.OrganisationChanged,
            organisation_id=id_from("unit", str(n)),
            path=f"{ABOVE}{id_from('unit', str(n))}/",
            level="unit",
            status="active",
            at=NEW_YEAR if n < 489 else LAST_YEAR,
        )
        for n in range(600)
    ]
    deliver(in_disorder(told))
    report(ask, units=628)
    reworded(ask, "新建单位", "新建两新妇联组织{founded}个，组建率{share}%。")
    assert figures_of(ask, "新建两新妇联组织489个，组建率95.54%。") == [489, 95.54]


def test_10_a_campaign(ask: Ask, deliver: Deliver) -> None:
    body = {"title": "美丽家园行动", "organisation_id": TOWN, "purpose": "劝导"}
    project = ask("/api/v1/projects", {**body, "starts": "2026-01-01", "ends": "2026-12-31"})[
        "project_id"
    ]
    told = []
    for n, start in enumerate(days(33)):
        told.append(activity(f"b{n}", start, belongs_to=[project]))
        people = range(n, 2968, 33)
        told += [credit(f"b{n}", start, f"v{who}", 120) for who in (*people, n + 1)]
    deliver(told)
    assert figures_of(ask, "美丽家园行动：参与志愿者2968人，开展活动33次。") == [2968, 33]
    reworded(ask, "美丽家园", "参与服务志愿者{~people}人，开展活动{sessions}次。")
    deliver(in_disorder(told[:400]))
    assert figures_of(ask, "参与服务志愿者近3000人，开展活动33次。") == [2968, 33]
