"""Ten sentences of a county's annual report, checked word by word and number by number.

The data arrives as events from other services and through the API. Some tests then deliver a
correction, with the earlier events duplicated and shuffled.

The sample organisation TOWN plays the county here. ``activity(name, *shift_starts)``,
``attendance(activity, start, volunteer)`` and ``credit(activity, start, volunteer, minutes)`` build
events, which ``deliver`` passes to the service's consumers. In a rewritten sentence, {~name}
inserts a rounded figure.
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
from tests.integration.registers.conftest import Deliver, shuffled_twice
from tests.integration.registers.desks import KEYS
from tests.unit.registers import sample_events
from tests.unit.registers.sample_events import TOWN, TOWN_PATH, activity, attendance, credit, event

JsonDict = dict[str, Any]
Api = Callable[..., JsonDict]
YEAR = "/api/v1/reports/2026"
NEW_YEAR = datetime(2026, 1, 5, 1, 0, tzinfo=UTC)
LAST_YEAR = NEW_YEAR - timedelta(days=200)


def split(total: int, parts: int) -> list[int]:
    """Divide ``total`` into ``parts`` nearly equal whole numbers."""
    return [total // parts + (n < total % parts) for n in range(parts)]


def days(count: int) -> Iterator[datetime]:
    """Return ``count`` start times spread over 2026."""
    return (NEW_YEAR + timedelta(days=10 * n % 310) for n in range(count))


@pytest.fixture
def store(store: Store) -> Store:
    return Store(store.database, KEYS)


@pytest.fixture
def api(client: FlaskClient, bearer: Callable[..., dict[str, str]], deliver: Deliver) -> Api:
    """Replicate the county, and return an API client for its coordinator."""
    data = {
        "organisation_id": TOWN,
        "path": TOWN_PATH,
        "level": "county",
        "name": "文溪县妇女联合会",
    }
    deliver(
        [event(sample_events.volunteers.OrganisationChanged, **data, status="active", at=LAST_YEAR)]
    )
    headers = bearer("a" * 24, [("coordinator", TOWN_PATH)])

    def request(path: str, body: Any = None) -> JsonDict:
        method = "GET" if body is None else "POST"
        response = client.open(path, method=method, json=body, headers=headers)
        assert response.status_code < 300, response.json
        return response.json if response.is_json else {"file": response.data}

    return request


def enter_figures(api: Api, **facts: int) -> None:
    """Enter manual figures, each with its source document."""
    for fact, number in facts.items():
        body = {"organisation_id": TOWN, "fact": fact, "number": number, "day": "2026-12-31"}
        api("/api/v1/reported", {**body, "paper": "业务部门年报"})


def rewrite_sentence(api: Api, beginning: str, text: str) -> None:
    """Rewrite the sentence with this beginning; {clause} inserts one of its live figures."""
    names = [
        sentence["name"]
        for sentence in api(YEAR)["sentences"]
        if sentence["text"].startswith(beginning)
    ]
    template = re.sub(r"\{(~?)(\w+)}", lambda m: "{{" + f"{m[1]}{names[0]}.{m[2]}" + "}}", text)
    api(f"{YEAR}/sentences", {"name": names[0], "text": template})


def confirm_paragraphs(api: Api) -> None:
    """Save each edited paragraph whose records have changed, which allows the download again."""
    for section in api(YEAR)["sections"]:
        for row in section["paragraphs"]:
            if row["is_outdated"]:
                api(f"{YEAR}/sentences", {"name": row["name"], "text": row["template"]})


def figures_of(api: Api, text: str, in_word: str = "") -> list[float]:
    """Return a sentence's figures, after checking it in Word and each figure against its rows.

    ``in_word`` is its wording in the paragraph, if that differs.
    """
    document = Document(io.BytesIO(api(f"{YEAR}?format=docx")["file"]))
    assert sum((in_word or text) in line.text for line in document.paragraphs) == 1
    [sentence] = [row for row in api(YEAR)["sentences"] if row["text"] == text]
    values = [figure["value"] for figure in sentence["figures"]]
    assert [recompute(api, figure["lines"]) for figure in sentence["figures"]] == values
    return values


def recompute(api: Api, url: str) -> float:
    """Compute a figure by paging through its rows."""
    items: list[JsonDict] = []
    cursor: str | None = ""
    while cursor is not None:
        more = f"&cursor={cursor}" if cursor else ""
        page = api(f"{url}&limit=200{more}")
        items, cursor = items + page["items"], page["next_cursor"]
    if "share=" in url:
        return float(page["value"])
    aggregate = url.partition("take=")[2].partition("&")[0].replace("%3A", ":")
    if aggregate == "rows":
        return len(items)
    if aggregate == "different:who":
        return len({row["volunteer_id"] for row in items})
    field = aggregate.removeprefix("sum:")
    if field.startswith("goods."):
        return sum(sum(row.get("goods", {}).values()) for row in items)
    return sum(row.get(field, 0) for row in items) / (100 if field == "fen" else 1)


def talks(item: str, guests: Sequence[int], leaflets: Sequence[int] = ()) -> list[Event]:
    """Return events for one session per guest count, each published and then closed."""
    events = []
    for n, (number, start) in enumerate(zip(guests, days(len(guests)), strict=True)):
        goods = {"资料": leaflets[n]} if leaflets else {}
        results = {"guests": number, "goods": goods, "fen": 0}
        events += [
            activity(f"{item}-{n}", start, belongs_to=[item]),
            activity(f"{item}-{n}", start, belongs_to=[item], revision=2, results=results),
        ]
    return events


def add_plan_item(api: Api, title: str, **values: Any) -> str:
    body = {"title": title, "organisation_id": TOWN, "year": 2026, **values}
    return str(api("/api/v1/tasks", {**body, "first_month": 1, "last_month": 12})["task_id"])


def test_lecture_figures_are_rounded_and_follow_a_correction(api: Api, deliver: Deliver) -> None:
    item = add_plan_item(api, "男女平等基本国策讲座")
    events = talks(item, split(1312, 12), split(9800, 12))
    deliver(events)
    text = "男女平等基本国策讲座12场，受益1312人次，发放资料9800份。"
    assert figures_of(api, text, "12场，服务群众1312人次，发放资料9800份。") == [12, 1312, 9800]
    text = "男女平等基本国策讲座12场，参与1300多人，发放资料近万份。"
    rewrite_sentence(
        api, "男女平等", "男女平等基本国策讲座{sessions}场，参与{~guests}人，发放资料{~资料}份。"
    )
    assert figures_of(api, text) == [12, 1312, 9800]
    results = {"guests": 210, "goods": {"资料": 816}, "fen": 0}
    corrected = activity(
        f"{item}-11", [*days(12)][11], belongs_to=[item], revision=3, results=results
    )
    deliver(shuffled_twice([*events, corrected]))
    confirm_paragraphs(api)
    assert figures_of(api, text.replace("1300", "1400")) == [12, 1413, 9800]


@pytest.mark.slow
def test_course_figures_follow_a_voided_attendance(api: Api, deliver: Deliver) -> None:
    terms, events = {"qualification": None, "share": 80, "months": None}, []
    for n, (learners, start) in enumerate(zip(split(4867, 33), days(33), strict=True)):
        events.append(activity(f"c{n}", start, course=terms))
        events += [
            attendance(f"c{n}", start, f"p{person}", gives="training") for person in range(learners)
        ]
    deliver(events)
    assert figures_of(api, "举办33期培训4867人次。", "举办培训33期，参训4867人次。") == [33, 4867]
    rewrite_sentence(api, "举办33期", "全年举办{courses}期培训{learners}人次。")
    absent = attendance("c0", NEW_YEAR, "p0", revision=2, gives="training", void=True)
    deliver(shuffled_twice([*events[:600], absent]))
    confirm_paragraphs(api)
    assert figures_of(api, "全年举办33期培训4866人次。") == [33, 4866]


def test_help_sentence_states_manual_figures_and_the_handled_rate(api: Api) -> None:
    enter_figures(api, visits=50, calls=45, legal_aid=20, handled=95)
    text = "接待来信来访50人次、来电45人次，法律援助20人，处理率100%。"
    in_word = "接待来信来访50人次、来电45人次，信访处理率100%，为20人提供法律援助。"
    assert figures_of(api, text, in_word) == [50, 45, 20, 100]


def test_gift_sentence_states_money_in_ten_thousands(api: Api) -> None:
    enter_figures(api, consoled=228, consolation_money=527_500, parcels=12)
    text = "慰问228人次，发放慰问金52.75万元，母亲邮包12个。"
    assert figures_of(api, text, "送去慰问金52.75万元、母亲邮包12个。") == [228, 527_500, 12]


def test_children_sentence_rounds_manual_figures(api: Api) -> None:
    enter_figures(api, children_visits=55, children_money=713_000, children=505)
    text = "儿童慰问与结对活动55次，赠物71.3万元，受益505人。"
    in_word = "儿童慰问与结对活动55次，关爱帮扶儿童505人，向儿童赠送价值71.3万元的物品。"
    assert figures_of(api, text, in_word) == [55, 713_000, 505]
    text = "儿童慰问与结对活动55次，赠物70多万元，受益505人。"
    rewrite_sentence(
        api, "儿童慰问", "儿童慰问与结对活动{visits}次，赠物{~gifts}，受益{children}人。"
    )
    assert figures_of(api, text) == [55, 713_000, 505]


def test_children_sentence_counts_activities_visits_and_gifts(
    api: Api, deliver: Deliver, store: Store
) -> None:
    items = [add_plan_item(api, title, for_children=True) for title in ("六一慰问", "爱心妈妈结对")]
    results = {"guests": 30, "goods": {}, "fen": 120_000}
    deliver(
        [
            *talks(items[0], [20, 20]),
            activity("both", NEW_YEAR, belongs_to=items, results=results),
            activity("other", NEW_YEAR, belongs_to=[add_plan_item(api, "讲座")], results=results),
            activity("scheduled", datetime(2026, 12, 30, tzinfo=UTC), belongs_to=items),
        ]
    )
    store.database.people.insert_one({"_id": "a" * 24, "status": "active"})
    family = {"name": "林小雨", "types": ["left_behind"], "consent": "guardian"}
    link = {"family_id": api("/api/v1/families", family | {"organisation_id": TOWN})["family_id"]}
    api("/api/v1/visits", link | {"outcome": "seen"})
    api("/api/v1/gifts", link | {"kind": "gift", "goods": "书包", "goods_value": 80})

    def text_and_rows() -> tuple[str, list[int]]:
        [sentence] = [row for row in api(YEAR)["sentences"] if row["name"] == "children"]
        lists = [api(figure["lines"])["items"] for figure in sentence["figures"]]
        return sentence["text"], [*map(len, lists)]

    assert text_and_rows() == ("儿童慰问与结对活动4次，赠物1280元，受益1人。", [4, 2, 1])
    api(f"/api/v1/tasks/{items[0]}/drop", {})
    assert text_and_rows() == ("儿童慰问与结对活动2次，赠物1280元，受益1人。", [2, 2, 1])


@pytest.mark.slow
def test_lecture_figures_drop_a_cancelled_session(api: Api, deliver: Deliver) -> None:
    item = add_plan_item(api, "家教巡回讲座")
    events = talks(item, split(9617, 40))
    deliver(shuffled_twice(events))
    assert figures_of(
        api, "家教巡回讲座40场，受益9617人次。", "等活动40场，服务群众9617人次。"
    ) == [
        40,
        9617,
    ]
    cancelled = activity(f"{item}-0", NEW_YEAR, revision=3, status="cancelled")
    deliver([cancelled, *events])
    assert figures_of(
        api, "家教巡回讲座39场，受益9376人次。", "等活动39场，服务群众9376人次。"
    ) == [
        39,
        9376,
    ]


@pytest.mark.slow
def test_venue_sentence_counts_model_and_childrens_homes(api: Api) -> None:
    for n in range(98):
        model = {"type": "women", "level": "county", "model_on": "2026"}
        kind = model if n < 10 else {"type": "children"}
        body = {"title": f"阵地{n}", "organisation_id": TOWN, "address": f"文溪路{n}号", **kind}
        api("/api/v1/places", body)
    text = "打造10个妇女之家示范点；建有儿童之家88个。"
    assert figures_of(api, text, "打造妇女之家示范点10个，现有妇女之家10个、儿童之家88个") == [
        10,
        88,
    ]


def test_model_workplace_sentence_counts_by_level(api: Api) -> None:
    enter_figures(api, posts_county=11, posts_city=4, posts_province=2)
    assert figures_of(api, "表彰县级巾帼文明岗11个、市级巾帼文明岗4个、省级巾帼文明岗2个。") == [
        11,
        4,
        2,
    ]


@pytest.mark.slow
def test_organisation_sentence_states_new_units_and_coverage(api: Api, deliver: Deliver) -> None:
    events = [
        event(
            sample_events.volunteers.OrganisationChanged,
            organisation_id=id_from("unit", str(n)),
            path=f"{TOWN_PATH}{id_from('unit', str(n))}/",
            level="unit",
            status="active",
            at=NEW_YEAR if n < 489 else LAST_YEAR,
        )
        for n in range(600)
    ]
    deliver(shuffled_twice(events))
    enter_figures(api, units=628)
    rewrite_sentence(api, "新建单位", "新建两新妇联组织{founded}个，组建率{share}%。")
    assert figures_of(api, "新建两新妇联组织489个，组建率95.5%。") == [489, 95.54]


@pytest.mark.slow
def test_campaign_sentence_counts_distinct_volunteers(api: Api, deliver: Deliver) -> None:
    body = {"title": "美丽家园行动", "organisation_id": TOWN, "purpose": "劝导"}
    project = api("/api/v1/projects", {**body, "starts": "2026-01-01", "ends": "2026-12-31"})[
        "project_id"
    ]
    events = []
    for n, start in enumerate(days(33)):
        events.append(activity(f"b{n}", start, belongs_to=[project]))
        people = range(n, 2968, 33)
        events += [credit(f"b{n}", start, f"v{person}", 120) for person in (*people, n + 1)]
    deliver(events)
    text = "美丽家园行动：参与志愿者2968人，开展活动33次。"
    assert figures_of(api, text, "33场，共有2968名志愿者参与。") == [2968, 33]
    rewrite_sentence(api, "美丽家园", "参与服务志愿者{~people}人，开展活动{sessions}次。")
    deliver(shuffled_twice(events[:400]))
    assert figures_of(api, "参与服务志愿者近3000人，开展活动33次。") == [2968, 33]
