"""The table by person and the overview agree on the village of a merged volunteer's hours."""

from datetime import timedelta

import pytest

from tests.integration.activities.back_entries.held_activity import ALONE
from tests.integration.activities.back_entries.town import at


def add_villager(town, name, minutes, start):
    """Found a village with one volunteer, who has served for the town. Return both ids."""
    town_id = town.county.organisation("East Town").id
    village = town.call("POST organisations", name=f"{name}村", level="village", parent_id=town_id)
    village_id = village["organisation_id"]
    person = {"东河": town.lan, "西山": town.sun}[name]
    town.call(f"PATCH volunteers/{person.id}", organisation_id=village_id)
    if minutes:
        end = start + timedelta(minutes=minutes)
        fields = {"title": "普法宣传", "kind": "普法", "organisation_id": town_id}
        held = town.call(
            "POST activities/held", **fields, start=start.isoformat(), end=end.isoformat()
        )
        town.submit({"shift_id": held["shifts"][0]["shift_id"], "volunteer_id": person.id}, **ALONE)
    return village_id, person.id


def read_hours(town, village_ids):
    """Return the villages' hours of 2026, after checking that every view has the same."""
    town_id = town.county.organisation("East Town").id
    table = "GET hours/by-person?from=2026-01-01&to=2026-12-31&group_by=village&organisation_id="
    overview = "GET overview/volunteering?year=2026&by=home&organisation_id="
    groups = {row["id"]: row["minutes"] / 60 for row in town.call(table + town_id)["groups"]}
    units = town.call(overview + town_id)["measures"][0]["organisations"]
    in_overview = {row["organisation_id"]: row["current"]["value"] for row in units}
    for key in village_ids:
        own_table = town.call(table + key)["total"]["minutes"] / 60
        own_overview = town.call(overview + key)["measures"][0]["total"]["current"]["value"]
        assert groups.get(key, 0) == (in_overview[key] or 0) == own_table == (own_overview or 0)
    return [groups.get(key, 0) for key in village_ids]


def go_to_next_year(town):
    town.county.wait_until(at(5, 9).replace(year=2027, month=1))
    town.county.expire_tokens()


@pytest.mark.parametrize(
    ("kept_minutes", "is_later", "merged_hours"),
    [(300, True, [0, 6]), (0, True, [1, 0]), (0, False, [0, 1])],
)
def test_a_merged_volunteer_has_one_village_in_every_view(
    town, kept_minutes, is_later, merged_hours
):
    east_id, duplicate_id = add_villager(town, "东河", 60, at(20, 9))
    west_id, kept_id = add_villager(town, "西山", kept_minutes, at(21, 9))
    if is_later:
        go_to_next_year(town)
    body = {
        "into": kept_id,
        "reason": "当面核对过证件",
        "documents_checked": True,
        "phone_checked": True,
    }
    town.call(f"POST volunteers/{duplicate_id}/merge", **body, **ALONE)
    if not is_later:
        go_to_next_year(town)

    assert read_hours(town, [east_id, west_id]) == merged_hours

    town.call(f"POST volunteers/{duplicate_id}/unmerge", reason="不是同一个人")
    assert read_hours(town, [east_id, west_id]) == [1, kept_minutes / 60]
