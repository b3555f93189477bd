"""Create a draft activity, from scratch or as a copy, or delete it.

Only organisers can see drafts, so nobody is notified.
"""

from collections.abc import Mapping
from dataclasses import dataclass, replace
from typing import Any

from pymongo.client_session import ClientSession
from pymongo.errors import DuplicateKeyError

from services.activities.context import Context
from services.activities.core.programme.domain import case_links, lifecycle, natures, validation
from services.activities.core.programme.domain.charge import inherited_charge
from services.activities.core.programme.domain.not_found import NoSuchActivity
from services.activities.core.programme.domain.records import Activity, GeoPoint
from services.activities.core.programme.operations import get_activity_in_scope
from services.activities.core.programme.store.search import title_search_keys
from services.activities.core.publishing.operations.pictures import read_picture, store_picture
from services.activities.core.replicas.domain import TASK
from services.activities.core.sign_ups.domain.agreements import get_agreement
from services.activities.store import Store
from shared.context import command_key
from shared.contracts.activity_fields import is_withheld, with_defaults
from shared.ids import command_id, new_id
from shared.refusal import Changed, Invalid, NotYet
from shared.security.auth import Identity


class OrganisationNotYet(NotYet):
    """Raised when the caller's organisation has not been replicated to this service yet."""

    zh = "组织信息正在同步，请稍后重试。"
    en = "The organisation is still being set up. Try again in a moment."


class UnknownOrganisation(Invalid):
    zh = "没有这个组织，或该组织已停用。"
    en = "This organisation does not exist or is closed."


class UnknownPerson(Invalid):
    zh = "您管理的组织中没有这位志愿者。"
    en = "This volunteer is not in any organisation you manage."


class PersonInChargeNeeded(Invalid):
    zh = "用 API 密钥创建活动时，须指定负责人。"
    en = "Name a person in charge when you create an activity with an API key."


class UnknownTeam(Invalid):
    zh = "没有这支志愿服务队，或已解散。"
    en = "This team does not exist or has been dissolved."


@dataclass(frozen=True, slots=True)
class DraftActivity:
    """A request to create a draft. ``fields`` needs at least title, kind and organisation_id.

    ``point`` is {latitude, longitude}, or GeoJSON if taken from the ``copied`` activity. Shifts are
    [{start, end, roles: [{name, places}]}]. ``key`` presets the draft's id, and ``series`` is the
    id of its weekly series. ``picture`` is a result of prepare_picture, empty for none; by default
    a copy keeps its original's.
    """

    fields: Mapping[str, Any]
    by: Identity
    copied: Activity | None = None
    key: str | None = None
    series: str | None = None
    picture: bytes | None = None


@dataclass(frozen=True, slots=True)
class CopyActivity:
    activity_id: str
    by: Identity


def draft_activity(message: DraftActivity, *, context: Context) -> Activity:
    """Create and return a draft. A retry returns the original.

    Raises OutOfScope, the errors of ``validate_activity`` and the Unknown… errors.
    """
    return _insert(with_draft_defaults(message, context), context=context)


def with_draft_defaults(message: DraftActivity, context: Context) -> DraftActivity:
    """Fill in default values and the venue's address and coordinates."""
    if message.by.key and "person_in_charge_id" not in message.fields:
        raise PersonInChargeNeeded(field="person_in_charge_id")
    fields = with_defaults(
        {
            "person_in_charge_id": message.by.volunteer_id,
            "withdrawal_minutes": context.settings.withdrawal_minutes,
            "nature": None,  # ``build_draft`` decides it
            **message.fields,
        }
    )
    fields = with_venue_details(fields, {}, context.store)
    if fields["point"] and "latitude" in fields["point"]:
        fields["point"] = as_point(fields["point"])
    return replace(message, fields=fields)


def copy_activity(message: CopyActivity, *, context: Context) -> Activity:
    """Duplicate an activity as a new draft. Raises NoSuchActivity, OutOfScope."""
    old = context.store.activities.get(message.activity_id)
    if old is None:
        raise NoSuchActivity()
    message.by.must_reach("organiser", old["organisation_path"])
    draft = DraftActivity(validation.fields_for_copy(old), message.by, copied=old)
    return _insert(draft, context=context)


def build_draft(message: DraftActivity, context: Context) -> Activity:
    """Validate complete fields and build the record. Raises the errors of draft_activity."""
    fields = message.fields
    by = message.by
    copied = message.copied
    path = organisation_path(fields["organisation_id"], by, context.store)
    by.must_reach("organiser", path)
    if copied:
        fields = _without_closed_projects(fields, context.store)
    # A copy may keep its original's links, except to a dissolved team.
    check_references(fields, by, context.store, before=copied and {**copied, "team_ids": []})
    activity = validation.normalise_activity(fields, new_id)
    validation.validate_activity(
        activity, context.settings.longest_shift_hours, context.settings.location_people
    )
    activity |= {
        "_id": message.key or command_id(),
        "status": "draft",
        "nature": natures.decide_nature(activity, fields["nature"]),
        "organisation_path": path,
        "search": title_search_keys(activity["title"]),
        "reason": None,
        "copied_from": copied["_id"] if copied else None,
        "created_by": by.volunteer_id,
        "created_at": context.clock(),
        "published_at": None,
        "ended_at": None,
        "revision": 1,
    }
    if message.key:
        # A preset id does not show which command created the draft. A retry of "repeat weekly"
        # reads this to tell its own weeks from those that existed before.
        activity["drafted_under"] = command_key.get()
    if copied:
        # If the person in charge has lost her role, the copy must not give her access again.
        activity |= inherited_charge(copied, activity["person_in_charge_id"])
    if copied and "sign_up_form" in copied:
        activity["sign_up_form"] = copied["sign_up_form"]
    if copied and (agreement := get_agreement(copied)):
        # The list has one text per version. The copy starts with the current one as version 1.
        activity["agreements"] = [agreement.text]
    if message.series:
        # ``exceptions`` will list the values that are edited in this week alone. The key must
        # exist: without it, an edit of the series treats every difference as one.
        activity |= {"series": message.series, "exceptions": []}
    return activity


def _insert(message: DraftActivity, *, context: Context) -> Activity:
    activity = build_draft(message, context)
    store = context.store
    picture = message.picture
    if picture is None:
        picture = read_picture(message.copied or {}, store)

    def insert_with_picture(session: ClientSession) -> None:
        activity["picture_id"] = store_picture(activity["_id"], picture, store, session)
        store.activities.insert(activity, session=session)

    try:
        if picture:
            store.transaction(insert_with_picture)
        else:
            store.activities.insert(activity)
    except DuplicateKeyError:  # a retry derives the same id, so return its first draft
        return context.store.activities.get(activity["_id"]) or activity
    return activity


def with_venue_details(fields: Mapping[str, Any], before: Activity, store: Store) -> dict[str, Any]:
    """Return the fields with the details of a newly chosen venue, or without a shelter's."""
    place_id: str | None = fields.get("place_id", before.get("place_id"))
    venue = store.replicas.case(place_id) if place_id else None
    if is_withheld(venue):
        return {**fields, **case_links.withheld_location()}
    has_changed = place_id != before.get("place_id")
    return case_links.apply_venue(venue, fields, before) if venue and has_changed else dict(fields)


def as_point(coordinates: Mapping[str, float] | None) -> GeoPoint | None:
    """Convert latitude and longitude to a GeoJSON point."""
    if coordinates is None:
        return None
    return {"type": "Point", "coordinates": [coordinates["longitude"], coordinates["latitude"]]}


def organisation_path(organisation_id: str, by: Identity, store: Store) -> str:
    """Return an active organisation's path. Raises OrganisationNotYet, UnknownOrganisation."""
    organisation = store.replicas.organisation(organisation_id)
    if organisation is None and any(
        f"/{organisation_id}/" in path for path in by.paths("organiser")
    ):
        # The caller's token names the organisation, so it exists and its replica is on the way.
        raise OrganisationNotYet()
    if organisation is None or organisation["status"] != "active":
        raise UnknownOrganisation(field="organisation_id")
    path: str = organisation["path"]
    return path


def _without_closed_projects(fields: Mapping[str, Any], store: Store) -> Mapping[str, Any]:
    """Drop the links that would add a copy or a repeat of an activity to a closed project."""
    if not (case_ids := fields.get("belongs_to")):
        return fields
    closed_ids = {
        key
        for key, case in store.replicas.cases(case_ids).items()
        if case["kind"] == case_links.PROJECT and case["status"] != "open"
    }
    return {**fields, "belongs_to": [key for key in case_ids if key not in closed_ids]}


def check_references(
    fields: Mapping[str, Any], by: Identity, store: Store, *, before: Activity | None
) -> None:
    """Validate the person in charge, teams, plan items, projects and venue.

    The person in charge must be the caller, within the caller's scope, or unchanged, because their
    name and phone are shown to volunteers. A team that the activity already has may be dissolved.

    Raises UnknownPerson, UnknownTeam, UnknownCase.
    """
    person_id = fields["person_in_charge_id"]
    is_unchanged = person_id == (before and before["person_in_charge_id"])
    if person_id != by.volunteer_id and not is_unchanged:
        volunteer = store.people.get(person_id)
        if (
            volunteer is None
            or volunteer["status"] != "active"
            or not by.reaches("organiser", volunteer["organisation_path"])
        ):
            raise UnknownPerson(field="person_in_charge_id")
    teams = store.replicas.teams(fields["team_ids"])
    for index, team_id in enumerate(fields["team_ids"]):
        is_active = team_id in teams and teams[team_id]["status"] == "active"
        if not is_active and team_id not in (before or {}).get("team_ids", ()):
            raise UnknownTeam(field=f"team_ids.{index}")
    _check_cases(fields, by, store, before or {})


def _check_cases(fields: Mapping[str, Any], by: Identity, store: Store, before: Activity) -> None:
    """Validate new links only; existing ones may point to closed cases. Raises UnknownCase."""
    ids_by_field = {
        f"belongs_to.{index}": case_id
        for index, case_id in enumerate(fields.get("belongs_to") or ())
    }
    if fields.get("place_id"):
        ids_by_field["place_id"] = fields["place_id"]
    existing_ids = {*before.get("belongs_to", ()), before.get("place_id")}
    cases = store.replicas.cases(
        case_id for case_id in ids_by_field.values() if case_id not in existing_ids
    )
    paths = by.paths("organiser")
    # The cases of the organisations above the caller's may be linked too.
    lineage = store.replicas.lineage(paths) if cases else []
    for field, case_id in ids_by_field.items():
        kinds = [case_links.PLACE] if field == "place_id" else [TASK, case_links.PROJECT]
        if case_id not in existing_ids:
            case_links.check_case(cases.get(case_id), kinds, paths, lineage, field)


@dataclass(frozen=True, slots=True)
class DiscardDraft:
    activity_id: str
    by: Identity


def discard_draft(message: DiscardDraft, *, store: Store) -> str:
    """Delete the draft with its picture and return its title.

    Raises NoSuchActivity, OutOfScope, WrongStatus, and Changed after a concurrent edit.
    """
    draft = get_activity_in_scope(message.activity_id, message.by, store)
    lifecycle.check_status(draft, "draft")

    def work(session: ClientSession) -> None:
        if not store.activities.discard(draft, session):
            raise Changed()
        # Empty bytes delete the picture.
        store_picture(draft["_id"], b"", store, session)

    store.transaction(work)
    return str(draft["title"])
