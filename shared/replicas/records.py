"""Types of the replicated organisations and teams."""

from typing import TypedDict


class FormerParent(TypedDict):
    """An organisation's parent up to and including ``last_year``."""

    last_year: int
    parent_id: str


class OrganisationHold(TypedDict):
    """The position by which confidential records are read until a reorganisation is confirmed."""

    path: str
    status: str
    successor_id: str | None
    until: str


class OrganisationReplica(TypedDict, total=False):
    """A document of the ``organisations`` collection.

    The type is not total, because each service chooses the fields that it replicates.
    """

    _id: str
    name: str
    level: str  # one of LEVELS in shared/contracts/volunteers.py
    code: str | None  # GB/T 2260
    parent_id: str | None  # None for the root
    path: str  # the ids from the root down to this organisation
    status: str  # active | closed
    former_parents: list[FormerParent]  # oldest first; may be absent
    successor_id: str | None  # the organisation that it was merged into; may be absent
    hold: OrganisationHold | None  # may be absent
    revision: int
    year_path: str  # not stored: ``Replicas.within_year`` adds the path at the end of that year


class TeamReplica(TypedDict, total=False):
    """A document of the ``teams`` collection.

    A stored team has every key but ``dissolved_on``.
    The type is not total, because callers use {} for an unknown team.
    """

    _id: str
    name: str
    organisation_id: str
    organisation_path: str
    leader_ids: list[str]
    status: str  # active | dissolved
    dissolved_on: str | None
    revision: int
