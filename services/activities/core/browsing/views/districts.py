"""The districts by which a volunteer filters activities: towns, or organisations in no town."""

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import TypedDict

from services.activities.store import Store
from shared.replicas.records import OrganisationReplica


class District(TypedDict):
    organisation_id: str
    name: str


def list_districts(*, store: Store, now: datetime) -> list[District]:
    """Return the districts that have upcoming activities."""
    organisations = store.replicas.organisations(store.programme.organisation_ids(now))
    ancestor_ids = {
        key
        for organisation in organisations.values()
        for key in organisation["path"].strip("/").split("/")
    }
    by_id = organisations | store.replicas.organisations(ancestor_ids - set(organisations))
    district_ids = {
        _district_id(organisation["path"], by_id) for organisation in organisations.values()
    }
    options: list[District] = [
        {"organisation_id": key, "name": by_id[key]["name"]} for key in district_ids if key in by_id
    ]
    return sorted(options, key=lambda option: option["name"])


def get_home_district(volunteer_id: str, *, store: Store) -> str | None:
    """Return the id of the volunteer's town, or of their organisation if it is in no town."""
    person = store.people.get(volunteer_id)
    if person is None:
        return None
    path = person["organisation_path"]
    by_id = store.replicas.organisations(path.strip("/").split("/"))
    return _district_id(path, by_id)


def _district_id(path: str, by_id: Mapping[str, OrganisationReplica]) -> str:
    """Return the id of the town in an organisation path, or else the path's last id."""
    ids: Sequence[str] = path.strip("/").split("/")
    towns = [key for key in ids if by_id.get(key, {}).get("level") == "town"]
    return towns[0] if towns else ids[-1]
