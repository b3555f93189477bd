"""/api/v1/figures: a figure and its own list say the same; who may not see it is told so."""

from collections.abc import Callable
from typing import Any

import pytest
from flask.testing import FlaskClient

from services.registers.store import Store
from shared.ids import id_from
from tests.integration.registers.conftest import Deliver
from tests.integration.registers.figures.season import JULY, season
from tests.unit.registers import sample_events
from tests.unit.registers.sample_events import ABOVE, PATH, TOWN, VILLAGE, event

Bearer = Callable[..., dict[str, str]]
YEAR = {"first": "2026-01-01", "last": "2026-12-31"}


@pytest.fixture(autouse=True)
def tree(deliver: Deliver) -> None:
    """A town with a village, and what was done in it."""
    for key, path, level in ((TOWN, ABOVE, "town"), (VILLAGE, PATH, "village")):
        known = {"organisation_id": key, "path": path, "level": level, "name": level}
        deliver([event(sample_events.volunteers.OrganisationChanged, **known, status="active")])
    deliver(season())


def ask(client: FlaskClient, who: dict[str, str], **query: Any) -> Any:
    answer = client.get("/api/v1/figures", query_string={**YEAR, **query}, headers=who)
    assert answer.status_code == 200, answer.json
    return answer.json


@pytest.mark.parametrize(
    ("query", "value"),
    [
        ({"what": "session"}, 1),
        ({"what": "presence", "take": "sum:people"}, 2),
        ({"what": "presence", "take": "sum:minutes"}, 2.5),
        ({"what": "presence", "take": "different:who"}, 2),
        ({"what": "presence", "take": "different:who", "first": "2026-07-01"}, 2),
        ({"what": "presence", "take": "different:who", "first": "2026-06-30"}, 2),
        ({"what": "presence", "last": "2026-06-30"}, 0),
        ({"what": "presence", "last": "2026-07-01"}, 2),
        ({"what": "session", "take": "sum:fen", "kind": "elderly_care"}, 500),
        ({"what": "session", "kind": "other"}, 0),
        ({"what": "learner"}, 1),
        ({"what": "honour", "level": "county"}, 1),
        ({"what": "organisation", "when": "standing"}, 2),
    ],
)
def test_a_figure_is_that_of_its_list(
    client: FlaskClient, bearer: Bearer, query: dict[str, str], value: float
) -> None:
    who = bearer("0" * 24, [("coordinator", ABOVE)])
    found = ask(client, who, **query)
    assert found["value"] == value
    items = found["items"]
    take = query.get("take", "rows")
    if take == "rows":
        assert len(items) == value
    elif take == "different:who":
        assert len({one["volunteer_id"] for one in items}) == value
    else:
        scale = {"people": 1, "minutes": 60, "fen": 100}[take.removeprefix("sum:")]
        assert sum(one[take.removeprefix("sum:")] for one in items) == value * scale


def test_presences_count_for_what_their_activity_belongs_to(
    client: FlaskClient, bearer: Bearer, deliver: Deliver
) -> None:
    """Also where that was said afterwards, and once it is taken back no more."""
    who, item = bearer("0" * 24, [("coordinator", ABOVE)]), id_from("item")
    assert ask(client, who, what="presence", ids=item)["value"] == 0
    deliver([sample_events.activity("talk", JULY, revision=3, belongs_to=[item])])
    assert ask(client, who, what="presence", ids=item)["value"] == 2
    deliver([sample_events.activity("talk", JULY, revision=4)])
    assert ask(client, who, what="presence", ids=item)["value"] == 0


def test_a_list_has_pages_and_names(client: FlaskClient, bearer: Bearer) -> None:
    who = bearer("0" * 24, [("coordinator", PATH)])
    first = ask(client, who, what="presence", limit=1)
    rest = ask(client, who, what="presence", limit=1, cursor=first["next_cursor"])
    assert rest["next_cursor"] is None
    assert first["items"] != rest["items"]
    assert first["items"][0]["organisation"] == "village"
    assert first["items"][0]["title"]


@pytest.mark.parametrize(
    ("query", "field"),
    [
        ({"what": "people"}, "what"),
        ({"what": "session", "take": "sum:phone"}, "take"),
        ({"what": "session", "when": "then"}, "when"),
        ({"what": "session", "first": "2026"}, "first"),
        ({"what": "session", "last": "9999-12-31"}, "last"),
        ({"what": "session", "last": "2025-12-31"}, "last"),
        ({"what": "session", "ids": {"$ne": ""}}, "ids"),
        ({"what": "session", "organisation_id": "x"}, "organisation_id"),
        ({"what": "session", "cursor": "x"}, "cursor"),
        ({"what": "session", "path": "/"}, "path"),
    ],
)
def test_what_makes_no_sense_is_named(
    client: FlaskClient, bearer: Bearer, query: dict[str, Any], field: str
) -> None:
    who = bearer("0" * 24, [("coordinator", ABOVE)])
    answer = client.get("/api/v1/figures", query_string={**YEAR, **query}, headers=who)
    assert answer.status_code == 422
    assert answer.json["errors"][0]["field"] == field  # type: ignore[index]


@pytest.mark.parametrize(
    ("grants", "organisation", "status"),
    [
        ([("coordinator", ABOVE)], VILLAGE, 200),
        ([("coordinator", PATH)], TOWN, 403),
        ([("coordinator", PATH)], id_from("nowhere"), 404),
        ([("organiser", PATH)], None, 403),
        ([], None, 403),
    ],
)
def test_who_may_ask_about_what(
    client: FlaskClient, bearer: Bearer, grants: Any, organisation: str | None, status: int
) -> None:
    query = {**YEAR, "what": "session"} | (
        {"organisation_id": organisation} if organisation else {}
    )
    answer = client.get("/api/v1/figures", query_string=query, headers=bearer("0" * 24, grants))
    assert answer.status_code == status


def test_lines_of_people_in_trouble_are_not_listed(
    client: FlaskClient, bearer: Bearer, store: Store
) -> None:
    line = {"_id": "x", "what": "reported", "kind": "calls", "day": "2026-05-04", "path": PATH}
    line |= {"ids": [], "people": 1}
    store.transaction(lambda session: store.lines.put({}, {"x": line}, session))
    query = {**YEAR, "what": "reported", "kind": "calls", "organisation_id": VILLAGE}
    above, at_home = (bearer("0" * 24, [("coordinator", path)]) for path in (ABOVE, PATH))
    for some in (query, {**query, "kind": None}):  # without a kind it would be among the others
        answer = client.get("/api/v1/figures", query_string=some, headers=above)
        assert answer.status_code == 403
        assert ask(client, at_home, **some)["value"] == 1


def test_where_memory_is_short_the_disk_helps(
    client: FlaskClient, bearer: Bearer, store: Store
) -> None:
    """As with a province's people."""
    admin, name = store.database.client.admin, "internalDocumentSourceGroupMaxMemoryBytes"
    engine = "internalQuerySlotBasedExecutionHashAggApproxMemoryUseInBytesBeforeSpill"
    before = {one: admin.command({"getParameter": 1, one: 1})[one] for one in (name, engine)}
    who = bearer("0" * 24, [("coordinator", ABOVE)])
    try:
        for one in before:
            admin.command({"setParameter": 1, one: 1})
        found = ask(client, who, what="presence", take="different:who")
    finally:
        for one, value in before.items():
            admin.command({"setParameter": 1, one: value})
    assert found["value"] == 2


@pytest.fixture
def help_requests(store: Store) -> None:
    """Confidential figures of the village and the town, and a public one of the village."""
    common = {"what": "reported", "day": "2026-05-04", "ids": []}
    rows = {
        key: {**common, "_id": key, "kind": kind, "path": path, "people": people}
        for key, kind, path, people in (
            ("village-calls", "calls", PATH, 1),
            ("town-calls", "calls", ABOVE, 10),
            ("parcels", "parcels", PATH, 100),
        )
    }
    store.transaction(lambda session: store.lines.put({}, rows, session))


@pytest.mark.usefixtures("help_requests")
def test_each_confidential_row_is_authorised(client: FlaskClient, bearer: Bearer) -> None:
    town = bearer("0" * 24, [("coordinator", ABOVE)])
    both = bearer("0" * 24, [("coordinator", ABOVE), ("coordinator", PATH)])
    query = {"what": "reported", "take": "sum:people", "organisation_id": TOWN}
    figure = ask(client, town, **query)
    assert [row["id"] for row in figure["items"]] == ["town-calls", "parcels"]
    assert (figure["value"], figure["withheld"]) == (111, "rows")
    assert ask(client, town, **query, kind="calls", limit=1)["next_cursor"] is None
    assert len(ask(client, both, **query)["items"]) == 3


@pytest.mark.usefixtures("help_requests")
@pytest.mark.parametrize(
    "period",
    [
        {"first": "2026-05-04", "last": "2026-05-04"},
        {"first": "2026-05-01", "last": "2026-05-31"},
        {"last": "2026-05-04", "when": "standing"},
    ],
)
def test_narrowing_the_period_does_not_reveal_the_day(
    client: FlaskClient, bearer: Bearer, period: dict[str, str]
) -> None:
    town = bearer("0" * 24, [("coordinator", ABOVE)])
    query = {"what": "reported", "take": "sum:people", **period}
    figure = ask(client, town, **query, kind="calls")
    assert (figure["value"], figure["withheld"]) == (10, "rows_and_value")
    assert ask(client, town, **query, kind="parcels", share="help")["value"] == 1000


@pytest.mark.usefixtures("help_requests")
def test_a_share_does_not_reveal_its_confidential_denominator(
    client: FlaskClient, bearer: Bearer
) -> None:
    query = {"what": "reported", "kind": "parcels", "share": "help", "organisation_id": VILLAGE}
    town = bearer("0" * 24, [("coordinator", ABOVE)])
    assert client.get("/api/v1/figures", query_string=YEAR | query, headers=town).status_code == 403
