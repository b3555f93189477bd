"""The public list: filters and pages."""

from urllib.parse import quote

import pytest

from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import (
    COUNTY,
    OTHER,
    PATHS,
    activity_fields,
    shift_fields,
    shift_id_of,
)
from tests.support.samples import sample


@pytest.mark.parametrize(
    ("query", "expected"),
    sample(
        [
            ("", ["A", "B", "C"]),
            ("kind=健康", ["B"]),
            ("q=敬老", ["A"]),
            ("q=jinglao", ["A"]),
            ("q=JingLao", ["A"]),
            ("q=cyj", ["A"]),
            ("q=.*", []),
            ("q=重阳节敬老 A", ["A"]),
            ("q=义诊Ｂ", ["B"]),
            (f"organisation_id={OTHER}", ["C"]),
            (f"organisation_id={COUNTY}", ["A", "B"]),
            ("free=true", ["B", "C"]),
            ("latitude=30.25&longitude=120.16&radius=3000", ["B"]),
            ("to=2026-11-24T00:00:00Z", ["A"]),
            ("from=2026-11-24T00:00:00%2B08:00", ["B", "C"]),
            ("status=cancelled", []),
        ],
        "filters",
    ),
)
def test_filters_select_the_matching_activities(
    service: ActivitiesService, query: str, expected: list[str]
) -> None:
    a = service.publish_activity(title="重阳节敬老 A")
    service.publish_activity(
        title="义诊 B",
        kind="健康",
        point={"latitude": 30.2501, "longitude": 120.1602},
        shifts=[shift_fields(service, 80)],
    )
    body = activity_fields(service, organisation_id=OTHER, title="讲座 C")
    body["shifts"] = [shift_fields(service, 90)]
    by = service.organiser_headers(PATHS[OTHER])
    third = service.request("POST", "/activities", body, by=by).json["activity_id"]
    service.request("POST", f"/activities/{third}/publish", by=by)
    service.sign_up(shift_id_of(a), service.put_volunteer())
    response = service.request("GET", f"/activities?{query}")
    assert response.status_code == 200, response.json
    assert [item["title"][-1] for item in response.json["items"]] == expected


def test_free_places_count_only_in_the_periods_uncancelled_shifts(
    service: ActivitiesService,
) -> None:
    """Of three shifts, the second is full."""
    shifts = [shift_fields(service, hours) for hours in (2, 26, 50)]
    activity = service.publish_activity(shifts=shifts)
    service.sign_up(shift_id_of(activity, 1), service.put_volunteer())
    service.clock.advance(hours=5)

    def is_listed(query: str = "") -> bool:
        return bool(service.request("GET", f"/activities?free=true{query}").json["items"])

    assert is_listed()
    assert not is_listed(f"&to={quote(shifts[1]['end'])}")
    path = f"/shifts/{shift_id_of(activity, 2)}/cancel"
    service.request("POST", path, {"reason": "台风"}, by=service.organiser_headers())
    assert not is_listed()


def test_cursor_pages_through_all_activities(service: ActivitiesService) -> None:
    activity_ids = [service.publish_activity(title=f"活动{n}")["activity_id"] for n in range(5)]
    seen, cursor = [], ""
    while True:
        page = service.request("GET", f"/activities?limit=2{cursor}").json
        seen += [item["activity_id"] for item in page["items"]]
        if page["next_cursor"] is None:
            break
        cursor = f"&cursor={page['next_cursor']}"
    assert seen == sorted(activity_ids)
    assert service.request("GET", "/activities?cursor=xx").status_code == 422


def test_title_with_punctuation_is_found_by_search(service: ActivitiesService) -> None:
    title = "春风行动（第①期）"
    service.publish_activity(title=title)
    for text in (title, "春风行动(第1期)", "春风行动"):
        items = service.request("GET", f"/activities?q={text}").json["items"]
        assert [item["title"] for item in items] == [title], text
