"""List a month's activities to choose from, and an organisation's bulletins.

A bulletin is an office's report on activities, and the "issuer" is that office. A duty (值班)
repeats on set weekdays, and each of its days is an activity with the same ``duty_id``.
"""

from collections.abc import Set
from datetime import date, datetime
from typing import NamedTuple

from services.activities.context import Context
from services.activities.core.programme.domain.records import Activity
from services.activities.publicity.bulletins.domain.records import Bulletin
from shared.contracts.activity_fields import is_withheld
from shared.replicas.records import OrganisationReplica
from shared.security.auth import Identity


class Candidate(NamedTuple):
    """An activity, or a duty's month, that a bulletin can report."""

    activity_id: str
    title: str
    host: str
    starts_at: datetime | None
    duty_days: int
    is_proposed: bool  # something shows that it took place, and it is not at a shelter


class Listed(NamedTuple):
    """A bulletin in a list. ``number`` is None in a draft."""

    bulletin_id: str
    organisation_id: str
    number: int | None
    issued_on: str | None
    titles: list[str]


def get_issuer(organisation_id: str | None, by: Identity, context: Context) -> OrganisationReplica:
    """Return the organisation, by default the caller's highest. Raises OutOfScope."""
    # A path such as "/county/town/" ends with its organisation's id. The shortest is the highest.
    own_id = min(by.paths("organiser"), key=len).strip("/").rpartition("/")[2]
    issuer = context.store.replicas.known_organisation(organisation_id or own_id)
    by.must_reach("organiser", issuer["path"])
    return issuer


def list_candidates(issuer: OrganisationReplica, month: date, context: Context) -> list[Candidate]:
    """Return the month's activities by date, with each duty once."""
    sources = context.store.bulletin_sources
    rows = sources.list_in_month(issuer["path"], month, context.clock(), context.zone)
    groups: dict[str, list[Activity]] = {}
    for row in sorted(rows, key=lambda row: (str(row["starts_at"]), row["_id"])):
        groups.setdefault(row.get("duty_id", row["_id"]), []).append(row)
    # A duty's first day stands for its month. The query returns only the days that were staffed.
    firsts = [group[0] for group in groups.values()]
    attended_ids = sources.find_attended(row["_id"] for row in firsts)
    hosts = context.store.replicas.organisations({row["organisation_id"] for row in firsts})
    return [
        Candidate(
            activity_id=first["_id"],
            title=first["title"],
            host=hosts.get(first["organisation_id"], {}).get("name", ""),
            # An imported activity with ``held_in`` is dated only by month or year.
            starts_at=None if "held_in" in first else first["starts_at"],
            duty_days=len(group) if "duty_id" in first else 0,
            # Proposed candidates start ticked. ``is_withheld`` means held at a shelter.
            is_proposed=(first["_id"] in attended_ids or _has_record(first))
            and not any(map(is_withheld, group)),
        )
        for first, group in zip(firsts, groups.values(), strict=True)
    ]


def _has_record(activity: Activity) -> bool:
    """Return whether it has a summary, results, or imported counts of unnamed volunteers."""
    return any(activity.get(name) for name in ("summary", "results", "head_counts"))


def list_bulletins(issuer: OrganisationReplica, years: Set[int], context: Context) -> list[Listed]:
    """Return the organisation's edited drafts, and its bulletins of these years."""
    bulletins = context.store.bulletins.list_for_years(issuer["_id"], years)
    ids = [key for bulletin in bulletins for key in bulletin["activity_ids"]]
    titles = context.store.activities.find_titles(ids, [issuer["path"]]) if ids else {}
    return [_as_listed(bulletin, titles) for bulletin in bulletins]


def _as_listed(bulletin: Bulletin, titles: dict[str, str]) -> Listed:
    # Issuing sets ``year``. A number in a draft's ``choices`` is typed, but not taken yet.
    is_issued = "year" in bulletin
    return Listed(
        bulletin_id=bulletin["_id"],
        organisation_id=bulletin["organisation_id"],
        number=bulletin["choices"]["number"] if is_issued else None,
        issued_on=bulletin["choices"]["issued_on"] if is_issued else None,
        titles=[titles[key] for key in bulletin["activity_ids"] if key in titles],
    )
