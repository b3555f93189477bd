"""Sign-ups and activities follow changes to replicated volunteers, cases and organisations.

``put_volunteer``, ``put_case`` and ``put_organisation`` deliver another service's event, and the
highest ``revision`` wins. A case is a work plan item (kind "task"), a project or a place. An
organisation's path lists the ids from the root to itself. ``check_migration`` runs a migration and
returns the documents.
"""

from collections.abc import Callable
from typing import Any

import pytest
from pymongo.collection import Collection

from services.activities.store.format import STEPS
from shared.contracts.registers import CaseChanged
from shared.storage.mongo import Db
from tests.contracts.examples import EXAMPLES
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import (
    OTHER,
    PATHS,
    TOWN,
    event_names,
    shift_and_role_ids,
    shift_id_of,
)
from tests.support.migrations import check_migration


class Killed(BaseException):
    """A simulated kill -9, which ``except Exception`` does not catch."""


def test_suspension_withdraws_future_sign_ups(service: ActivitiesService) -> None:
    shift_id, _ = shift_and_role_ids(service.publish_activity())
    first, two = service.put_volunteers(2)
    rows = [service.sign_up(shift_id, p).json["sign_up_id"] for p in (first, two)]
    service.publish_events()
    service.put_volunteer(first, status="suspended", change="suspended", revision=2)
    assert [service.get_sign_up(r)["status"] for r in rows] == ["withdrawn", "accepted"]
    assert sorted(event_names(service.publish_events())) == [
        "sign_up_moved_up",
        "sign_up_withdrawn",
    ]
    service.put_volunteer(first, status="active", change="returned", revision=3)
    assert service.get_sign_up(rows[0])["status"] == "waitlisted", "the place was given away"
    assert event_names(service.publish_events()) == ["sign_up_waitlisted"]
    service.put_volunteer(first, status="suspended", change="suspended", revision=2)
    assert service.get_sign_up(rows[0])["status"] == "waitlisted"


def test_sign_ups_take_the_newest_volunteer_details(service: ActivitiesService) -> None:
    shift_id, _ = shift_and_role_ids(service.publish_activity())
    person = service.put_volunteer()
    sign_up_id = service.sign_up(shift_id, person).json["sign_up_id"]
    service.put_volunteer(
        person, name="李夏荷", pinyin=["lixiahe"], phone="+8613900139000", revision=3
    )
    service.put_volunteer(person, name="旧名", pinyin=["jiuming"], revision=2)
    sign_up = service.get_sign_up(sign_up_id)
    assert (sign_up["name"], sign_up["name_key"], sign_up["phone"]) == (
        "李夏荷",
        "lixiahe",
        "+8613900139000",
    )


def test_older_case_event_does_not_overwrite_a_newer_one(service: ActivitiesService) -> None:
    for revision, title in ((2, "家教巡回报告50场"), (1, "家教巡回报告40场")):
        service.put_case("d1" * 12, "task", title=title, revision=revision)
    [stored] = service.store.replicas.kept["cases"].rows.find()
    assert stored["title"] == "家教巡回报告50场"


def test_event_without_a_year_takes_it_from_the_title(service: ActivitiesService) -> None:
    """Events of earlier releases had the year only at the start of the title."""
    data = {name: value for name, value in EXAMPLES[CaseChanged.type].items() if name != "year"}
    service.deliver(CaseChanged, {**data, "kind": "task", "title": "2026 家教 40场"})
    [stored] = service.store.replicas.kept["cases"].rows.find()
    assert (stored["year"], stored["title"]) == (2026, "家教 40场")


def test_migration_moves_the_year_out_of_plan_item_titles(
    make_database: Callable[[str], Db],
) -> None:
    rows = [
        {"_id": "d1", "kind": "task", "title": "2026 家教 40场", "revision": 1},
        {"_id": "d2", "kind": "task", "title": "2027 $家教", "revision": 2},
        {"_id": "d3", "kind": "task", "title": "2025 家教", "year": 2026, "revision": 1},
        {"_id": "d4", "kind": "project", "title": "2026 寸草心", "revision": 1},
    ]
    after = check_migration(make_database("activities"), STEPS[0], {"cases": rows})["cases"]
    assert after == [
        rows[0] | {"year": 2026, "title": "家教 40场"},
        rows[1] | {"year": 2027, "title": "$家教"},
        *rows[2:],
    ]


def test_moving_an_organisation_moves_its_activities(service: ActivitiesService) -> None:
    activity = service.publish_activity()
    sign_up_id = service.sign_up(shift_id_of(activity), service.put_volunteer()).json["sign_up_id"]
    service.put_organisation(TOWN, path=f"/{OTHER}/{TOWN}/", revision=2)
    assert service.get_sign_up(sign_up_id)["organisation_path"] == f"/{OTHER}/{TOWN}/"
    assert service.get_sign_up(sign_up_id)["organisation_ids"] == [OTHER, TOWN]
    listed = service.request("GET", f"/activities?organisation_id={OTHER}").json["items"]
    assert [item["activity_id"] for item in listed] == [activity["activity_id"]]


def test_moving_an_organisation_moves_its_cases(service: ActivitiesService) -> None:
    service.put_case("d3" * 12, "place", organisation_id=TOWN, organisation_path=PATHS[TOWN])
    service.put_organisation(TOWN, path=f"/{OTHER}/{TOWN}/", revision=2)
    for path, expected_count in ((PATHS[TOWN].removesuffix(f"{TOWN}/"), 0), (f"/{OTHER}/", 1)):
        venues = service.store.replicas.open_cases("place", [path], below=True)
        assert len(venues) == expected_count, path


def test_a_merged_towns_venue_is_offered_in_its_successors_villages(
    service: ActivitiesService,
) -> None:
    path = f"/{OTHER}/{TOWN}/"
    service.put_organisation(TOWN, path=path, revision=2, status="closed", successor_id=OTHER)
    service.put_case("d3" * 12, "place", organisation_id=TOWN, organisation_path=PATHS[TOWN])
    [venue] = service.store.replicas.open_cases("place", [f"/{OTHER}/village/"])
    assert venue["organisation_path"] == path, "the late event had the former path"


def test_upgrade_gives_the_successor_a_sign_up_that_a_merger_left_behind(
    service: ActivitiesService, make_database: Any
) -> None:
    service.sign_up(shift_id_of(service.publish_activity()), service.put_volunteer())
    database = service.store.database
    owner = {"organisation_id": OTHER, "organisation_path": f"/{OTHER}/"}
    database["activities"].update_many({}, {"$set": {**owner, "handed_over_from": TOWN}})
    before = {name: list(database[name].find()) for name in ("activities", "sign_ups")}
    [step] = [step for step in STEPS if step.version == 7]
    [row] = check_migration(make_database("activities"), step, before)["sign_ups"]
    assert (row["organisation_id"], row["organisation_ids"]) == (OTHER, [OTHER])


def test_organisation_move_resumes_after_a_crash(
    service: ActivitiesService, monkeypatch: pytest.MonkeyPatch
) -> None:
    sign_up_id = service.sign_up(
        shift_id_of(service.publish_activity()), service.put_volunteer()
    ).json["sign_up_id"]
    state = {"path": f"/{OTHER}/{TOWN}/", "revision": 2}

    update_many = Collection.update_many

    def die(rows: Collection[Any], *args: Any, **options: Any) -> Any:
        if rows.name == "sign_ups":
            raise Killed
        return update_many(rows, *args, **options)

    with monkeypatch.context() as patch:
        patch.setattr(Collection, "update_many", die)
        with pytest.raises(Killed):
            service.put_organisation(TOWN, **state)
    service.put_organisation(TOWN, **state)
    assert service.get_sign_up(sign_up_id)["organisation_path"] == state["path"]
