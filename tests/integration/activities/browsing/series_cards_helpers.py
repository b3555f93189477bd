"""Helpers that test_series_cards.py shares with other test files."""

from tests.integration.activities.harness import ActivitiesService


def series(service: ActivitiesService, times: int) -> list[str]:
    first = service.publish_activity(title="周六读书会")
    path = f"/activities/{first['activity_id']}/repeat"
    response = service.request(
        "POST", path, {"times": times, "publish": True}, by=service.organiser_headers()
    ).json
    return [first["activity_id"], *(week["activity_id"] for week in response["items"])]
