"""/api/v1/figures: each figure equals its list of rows, within the caller's access.

In a query, ``what`` selects the kind of row ("presence" is a volunteer's attendance, "reported" a
manual figure), and ``take`` the aggregate: "rows" counts, "sum:x" adds up, "different:who" counts
distinct people. Minutes are returned as hours and fen as yuan. ``when=standing`` counts what exists
at the end of the period, and ``share`` makes the figure a percentage. Rows of "calls" (requests for
help) are confidential.

The sample season (figures/season.py) has a talk in July with 120 guests, 500 yuan given and two
credited volunteers (90 and 60 minutes), a course with one learner, and one valid honour.
"""

from collections.abc import Callable
from decimal import Decimal
from typing import Any

import pytest
from flask.testing import FlaskClient

from services.registers.core.figures.domain.entries import Entry, entry_row
from services.registers.core.figures.domain.indicators import INDICATORS
from services.registers.store import Store
from shared.ids import id_from
from tests.integration.registers.conftest import Deliver
from tests.integration.registers.figures.season import JULY, season
from tests.unit.registers import sample_events
from tests.unit.registers.sample_events import TOWN, TOWN_PATH, VILLAGE, VILLAGE_PATH, event

Bearer = Callable[..., dict[str, str]]
YEAR = {"first": "2026-01-01", "last": "2026-12-31"}


@pytest.fixture(autouse=True)
def organisation_tree(deliver: Deliver) -> None:
    """Replicate a town with a village, and a season of its activities."""
    for key, path, level in ((TOWN, TOWN_PATH, "town"), (VILLAGE, VILLAGE_PATH, "village")):
        data = {"organisation_id": key, "path": path, "level": level, "name": level}
        deliver([event(sample_events.volunteers.OrganisationChanged, **data, status="active")])
    deliver(season())


def get_figure(client: FlaskClient, headers: dict[str, str], **query: Any) -> Any:
    response = client.get("/api/v1/figures", query_string={**YEAR, **query}, headers=headers)
    assert response.status_code == 200, response.json
    return response.json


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
def test_a_figure_equals_the_aggregate_of_its_rows(
    client: FlaskClient, bearer: Bearer, query: dict[str, str], value: float
) -> None:
    headers = bearer("0" * 24, [("coordinator", TOWN_PATH)])
    figure = get_figure(client, headers, **query)
    assert figure["value"] == value
    items = figure["items"]
    aggregate = query.get("take", "rows")
    if aggregate == "rows":
        assert len(items) == value
    elif aggregate == "different:who":
        assert len({row["volunteer_id"] for row in items}) == value
    else:
        scale = {"people": 1, "minutes": 60, "fen": 100}[aggregate.removeprefix("sum:")]
        assert sum(row[aggregate.removeprefix("sum:")] for row in items) == value * scale


def test_attendances_count_for_the_plan_item_of_their_activity(
    client: FlaskClient, bearer: Bearer, deliver: Deliver
) -> None:
    """The link may be added or removed after the attendance."""
    headers, item = bearer("0" * 24, [("coordinator", TOWN_PATH)]), id_from("item")
    assert get_figure(client, headers, what="presence", ids=item)["value"] == 0
    deliver([sample_events.activity("talk", JULY, revision=3, belongs_to=[item])])
    assert get_figure(client, headers, what="presence", ids=item)["value"] == 2
    deliver([sample_events.activity("talk", JULY, revision=4)])
    assert get_figure(client, headers, what="presence", ids=item)["value"] == 0


def test_rows_are_paginated_and_name_their_organisation(
    client: FlaskClient, bearer: Bearer
) -> None:
    headers = bearer("0" * 24, [("coordinator", VILLAGE_PATH)])
    first = get_figure(client, headers, what="presence", limit=1)
    rest = get_figure(client, headers, what="presence", limit=1, cursor=first["next_cursor"])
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
def test_invalid_query_is_refused_naming_the_field(
    client: FlaskClient, bearer: Bearer, query: dict[str, Any], field: str
) -> None:
    headers = bearer("0" * 24, [("coordinator", TOWN_PATH)])
    response = client.get("/api/v1/figures", query_string={**YEAR, **query}, headers=headers)
    assert response.status_code == 422
    assert response.json["errors"][0]["field"] == field  # type: ignore[index]


@pytest.mark.parametrize(
    ("grants", "organisation", "status"),
    [
        ([("coordinator", TOWN_PATH)], VILLAGE, 200),
        ([("coordinator", VILLAGE_PATH)], TOWN, 403),
        ([("coordinator", VILLAGE_PATH)], id_from("nowhere"), 404),
        ([("organiser", VILLAGE_PATH)], None, 403),
        ([], None, 403),
    ],
)
def test_only_coordinators_in_scope_read_figures(
    client: FlaskClient, bearer: Bearer, grants: Any, organisation: str | None, status: int
) -> None:
    query = {**YEAR, "what": "session"} | (
        {"organisation_id": organisation} if organisation else {}
    )
    response = client.get("/api/v1/figures", query_string=query, headers=bearer("0" * 24, grants))
    assert response.status_code == status


def test_town_cannot_list_a_villages_help_request_rows(
    client: FlaskClient, bearer: Bearer, store: Store
) -> None:
    row = {
        "_id": "x",
        "what": "reported",
        "kind": "calls",
        "day": "2026-05-04",
        "path": VILLAGE_PATH,
    }
    row |= {"ids": [], "people": 1}
    store.transaction(lambda session: store.lines.put({}, {"x": row}, session))
    query = {**YEAR, "what": "reported", "kind": "calls", "organisation_id": VILLAGE}
    in_town, in_village = (
        bearer("0" * 24, [("coordinator", path)]) for path in (TOWN_PATH, VILLAGE_PATH)
    )
    for variant in (query, {**query, "kind": None}):  # without a kind it would be among the others
        response = client.get("/api/v1/figures", query_string=variant, headers=in_town)
        assert response.status_code == 403
        assert get_figure(client, in_village, **variant)["value"] == 1


def test_distinct_count_spills_to_disk_when_memory_is_short(
    client: FlaskClient, bearer: Bearer, store: Store
) -> None:
    """A province has too many volunteers to group in memory."""
    admin, name = store.database.client.admin, "internalDocumentSourceGroupMaxMemoryBytes"
    engine = "internalQuerySlotBasedExecutionHashAggApproxMemoryUseInBytesBeforeSpill"
    before = {
        parameter: admin.command({"getParameter": 1, parameter: 1})[parameter]
        for parameter in (name, engine)
    }
    headers = bearer("0" * 24, [("coordinator", TOWN_PATH)])
    try:
        for parameter in before:
            admin.command({"setParameter": 1, parameter: 1})
        figure = get_figure(client, headers, what="presence", take="different:who")
    finally:
        for parameter, value in before.items():
            admin.command({"setParameter": 1, parameter: value})
    assert figure["value"] == 2


@pytest.fixture
def help_requests(store: Store) -> None:
    """Confidential figures of the village and the town, and a public one of the village."""
    rows = {
        key: entry_row(key, INDICATORS[kind], Entry(path, "2026-05-04", Decimal(people)))
        for key, kind, path, people in (
            ("village-calls", "calls", VILLAGE_PATH, 1),
            ("town-calls", "calls", TOWN_PATH, 10),
            ("parcels", "parcels", VILLAGE_PATH, 100),
        )
    }
    store.transaction(lambda session: store.lines.put({}, rows, session))


@pytest.mark.usefixtures("help_requests")
def test_each_confidential_row_is_authorised(client: FlaskClient, bearer: Bearer) -> None:
    town = bearer("0" * 24, [("coordinator", TOWN_PATH)])
    both = bearer("0" * 24, [("coordinator", TOWN_PATH), ("coordinator", VILLAGE_PATH)])
    query = {"what": "reported", "take": "sum:people", "organisation_id": TOWN}
    figure = get_figure(client, town, **query)
    assert [row["id"] for row in figure["items"]] == ["town-calls", "parcels"]
    # The village's one call is not in the sum, from which the listed rows could be subtracted.
    assert (figure["value"], figure["withheld"]) == (110, "rows_and_value")
    assert get_figure(client, town, **query, kind="calls", limit=1)["next_cursor"] is None
    assert len(get_figure(client, both, **query)["items"]) == 3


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
    """Unless the period is whole half-years, the village's one call is left out of the sum too."""
    town = bearer("0" * 24, [("coordinator", TOWN_PATH)])
    query = {"what": "reported", "take": "sum:people", **period}
    figure = get_figure(client, town, **query, kind="calls")
    assert (figure["value"], figure["withheld"]) == (10, "rows_and_value")
    # 100 parcels as a percentage of the town's own 10 calls, not of all 11.
    assert get_figure(client, town, **query, kind="parcels", share="help")["value"] == 1000


@pytest.mark.usefixtures("help_requests")
def test_a_share_does_not_reveal_its_confidential_denominator(
    client: FlaskClient, bearer: Bearer
) -> None:
    query = {"what": "reported", "kind": "parcels", "share": "help", "organisation_id": VILLAGE}
    town = bearer("0" * 24, [("coordinator", TOWN_PATH)])
    assert client.get("/api/v1/figures", query_string=YEAR | query, headers=town).status_code == 403
