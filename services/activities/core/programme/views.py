"""Look up, search and serialise activities.

``identity`` is None for a visitor, and has a ``key`` if a program calls with an API key. An
organisation's path lists the ids from the root down, so a prefix selects a subtree.

Visitors and volunteers read an activity only through ``clean_activities``, as a poster shows it.
"""

from collections.abc import Callable, Mapping, Sequence
from datetime import datetime, timedelta
from typing import Any

from services.activities.context import Context
from services.activities.core.programme.domain import courses
from services.activities.core.programme.domain.case_links import to_coordinates
from services.activities.core.programme.domain.charge import charge_holder_id
from services.activities.core.programme.domain.held_dates import DAY_PART_LABELS, get_held_dates
from services.activities.core.programme.domain.location import Point
from services.activities.core.programme.domain.not_found import NoSuchActivity
from services.activities.core.programme.domain.records import (
    Activity,
    ActivityBase,
    ActivityView,
    PlaceCounter,
    Role,
    RoleView,
    Shift,
    ShiftBase,
    ShiftView,
    counter_id,
    fill_defaults,
    required,
)
from services.activities.core.programme.domain.typed_texts import list_texts, rewrite_texts
from services.activities.core.programme.store.search import ActivityQuery, matches_text
from services.activities.core.programme.store.shown_texts import clean_forms, load_text_filters
from services.activities.core.replicas.domain import join_location
from services.activities.core.shared_texts.store.filters import ActivityTexts, load_filters
from services.activities.store import Store
from shared.pages.example_texts import stored_phrases
from shared.pages.words import on_day, t, when, zone
from shared.parsing.personal_numbers import HIDDEN
from shared.refusal import Invalid
from shared.replicas.records import OrganisationReplica
from shared.security.auth import Identity, OutOfScope
from shared.storage import paging
from shared.storage.mongo import Document


class HalfAPoint(Invalid):
    zh = "请同时提供纬度和经度。"
    en = "Provide both latitude and longitude."


def get_visible_activity(activity_id: str, identity: Identity | None, context: Context) -> Activity:
    """Return the activity for a public page, cleaned whoever asks. Raises NoSuchActivity.

    An organiser who shares the page from WeChat shares the title that she sees.
    """
    row = require_visible(activity_id, identity, context.store)
    return clean_activities([row], context)[0]


def get_activity_for_caller(
    activity_id: str, identity: Identity | None, context: Context
) -> Activity:
    """Return the activity for an API response. Raises NoSuchActivity.

    Whoever may edit it gets the typed texts, or her program would save cleaned ones over them.
    """
    row = require_visible(activity_id, identity, context.store)
    return row if _may_edit(identity, row) else clean_activities([row], context)[0]


def require_visible(activity_id: str, identity: Identity | None, store: Store) -> Activity:
    """Return the stored activity, for rules and not for display.

    Raises NoSuchActivity, also for a draft that the caller may not see.
    """
    row = store.activities.get(activity_id)
    if row is None or (row["status"] == "draft" and not _may_manage(identity, row)):
        raise NoSuchActivity()
    if identity and identity.is_outside_key(row["organisation_path"]):
        raise NoSuchActivity()
    return row


def clean_activities(
    rows: Sequence[Activity], context: Context, *, has_place: bool = False
) -> list[Activity]:
    """Return copies without protected names and personal numbers. Never save one.

    Each copy has a ``location``. A reader who ``has_place`` keeps most phone numbers.
    """
    located = _add_locations(rows, context.store)
    cleaned = []
    for row, text_filter in zip(
        located,
        load_text_filters(located, database=context.store.database, today=context.today),
        strict=True,
    ):
        clean = text_filter.for_participants if has_place else text_filter.for_public
        copy = rewrite_texts(row, clean)
        if row.get("qualifications"):
            copy["typed_qualifications"] = row["qualifications"]
        if contact := row.get("contact"):
            copy["contact"] = text_filter.for_contact(contact)
        cleaned.append(copy)
    with_forms = [copy for copy in cleaned if copy.get("sign_up_form")]
    typed_forms = [required(copy["sign_up_form"]) for copy in with_forms]
    forms = clean_forms(typed_forms, context.store.database, context.today)
    for copy, form in zip(with_forms, forms, strict=True):
        copy["sign_up_form"] = form
    return cleaned


def list_public_kinds(context: Context, now: datetime) -> list[str]:
    """Return the categories of upcoming activities, without those that have a protected name."""
    kinds = context.store.programme.kinds(now)
    texts = [ActivityTexts("", "/", "", [kind]) for kind in kinds]
    filters = load_filters(texts, database=context.store.database, today=context.today)
    return [
        kind
        for kind, text_filter in zip(kinds, filters, strict=True)
        if text_filter.for_public(kind) == kind
    ]


def _add_locations(rows: Sequence[Activity], store: Store) -> list[Activity]:
    venue_ids = {key for row in rows if (key := row.get("place_id"))}
    venues = store.replicas.cases(venue_ids) if venue_ids else {}
    return [
        {**row, "location": join_location(venues.get(row.get("place_id") or ""), row["address"])}
        for row in rows
    ]


def list_cleaned_lines(activity: Activity, context: Context) -> list[str]:
    """Return the lines that visitors read differently from how they were typed, as they read."""
    [text_filter] = load_text_filters(
        [activity], database=context.store.database, today=context.today
    )
    typed = (line for text in list_texts(activity) for line in text.splitlines())
    lines = [cleaned for line in typed if (cleaned := text_filter.for_public(line)) != line]
    contact = activity.get("contact") or ""
    if (shown := text_filter.for_contact(contact)) != contact:
        lines.append(t("联系电话：", "Contact phone: ") + (shown or HIDDEN))
    return list(dict.fromkeys(lines))


def search_activities(
    args: Mapping[str, Any], identity: Identity | None, context: Context, *, is_for_page: bool
) -> paging.CursorPage[ActivityView]:
    """Return a page of activities; ``args`` follows ActivitiesArgs.

    They are cleaned, except that the API gives the typed texts to whoever may edit them.
    Raises OutOfScope if the caller may not list the drafts, HalfAPoint, CursorInvalid.
    """
    store = context.store
    query = _build_query(args, identity, store, context.clock())
    cursor = args["cursor"]
    shown: list[Activity] = []
    while True:
        limit = args["limit"] - len(shown)
        rows, cursor = store.activities.page(query, cursor, limit, free=args["free"])
        to_clean = [row for row in rows if is_for_page or not _may_edit(identity, row)]
        cleaned = {row["_id"]: row for row in clean_activities(to_clean, context)}
        copies = [(row, cleaned.get(row["_id"], row)) for row in rows]
        matches = [copy for row, copy in copies if _is_still_found(row, copy, query)]
        shown += matches
        # Fill up for those that were dropped: a short page, or its cursor, would give them away.
        if cursor is None or len(matches) == len(rows):
            return {"items": serialise_activities(shown, store), "next_cursor": cursor}


def _is_still_found(stored: Activity, copy: Activity, query: ActivityQuery) -> bool:
    """Return whether the search matches what is shown. A hidden name must find no activity."""
    if query.kind and copy["kind"] != stored["kind"]:
        return False
    is_unchanged = copy["title"] == stored["title"] and copy["address"] == stored["address"]
    if not query.text or is_unchanged:
        return True
    return matches_text(copy["title"], copy["address"], query.text)


def _build_query(
    args: Mapping[str, Any], identity: Identity | None, store: Store, now: datetime
) -> ActivityQuery:
    if (args["latitude"] is None) != (args["longitude"] is None):
        raise HalfAPoint(field="latitude" if args["latitude"] is None else "longitude")
    return ActivityQuery(
        status=args["status"],
        since=args["from_"] or (now if args["status"] == "published" else None),
        until=args["to"],
        # Every day of a standing duty is an activity. Only a search by date or for free places
        # lists them all.
        shows_duty_once=not (args["from_"] or args["to"] or args["free"]),
        kind=args["kind"],
        place_id=args["place_id"],
        text=args["q"],
        synonyms=tuple(stored_phrases(args["q"] or "")),
        near=None if args["latitude"] is None else Point(args["latitude"], args["longitude"]),
        radius=args["radius"],
        paths=_scope_paths(args, identity, store),
    )


def _scope_paths(
    args: Mapping[str, Any], identity: Identity | None, store: Store
) -> list[str] | None:
    """Return the subtrees to list, or None for all. Raises OutOfScope.

    A search for drafts, or by an API key, is limited to the caller's organisations.
    """
    requested_path = None
    if args["organisation_id"]:
        organisation = store.replicas.organisation(args["organisation_id"])
        # An unknown id must find nothing, whereas None would find everything.
        requested_path = organisation["path"] if organisation else f"/{args['organisation_id']}/"
    if args["status"] != "draft" and not (identity and identity.key):
        return None if requested_path is None else [requested_path]
    own_paths = identity.paths("organiser") if identity else []
    if not own_paths:
        if identity:
            # If the session is restricted, raise the error that says how to lift that.
            identity.require_powers()
        raise OutOfScope()
    if requested_path is None:
        return own_paths
    if not any(requested_path.startswith(path) for path in own_paths):
        raise OutOfScope()
    return [requested_path]


def serialise_activity(row: Activity, store: Store) -> ActivityView:
    """Serialise one activity for a response."""
    return serialise_activities([row], store)[0]


def serialise_activities(rows: Sequence[Activity], store: Store) -> list[ActivityView]:
    """Serialise activities with names and place counts, using three queries in total."""
    counters = {c["_id"]: c for c in store.places.list_for_activities([row["_id"] for row in rows])}
    contacts = store.people.contacts_by_activity(rows)
    organisations = store.replicas.organisations({row["organisation_id"] for row in rows})
    return [_serialise(row, counters, contacts, organisations) for row in rows]


def _serialise(
    row: Activity,
    counters: Mapping[str, PlaceCounter],
    contacts: Mapping[str, Document],
    organisations: Mapping[str, OrganisationReplica],
) -> ActivityView:
    in_charge = row["person_in_charge_id"]
    organisation_id = row["organisation_id"]
    base: ActivityBase = fill_defaults(row)
    return {
        **base,
        "activity_id": row["_id"],
        "take_back_until": _undo_deadline(row),
        "voided": bool(row.get("voided")),
        "point": to_coordinates(row["point"]),
        "course": courses.get_course_terms(row),
        "organisation": organisations[organisation_id]["name"]
        if organisation_id in organisations
        else "",
        "person_in_charge": {
            "volunteer_id": in_charge,
            "name": contacts[row["_id"]]["name"],
        },
        # ``contacts`` has "—" for a number that is withheld.
        # Without a public number, ``contacts`` has her personal one, which is never shown here.
        "contact": (row["contact"] and contacts[row["_id"]]["phone"].replace("—", "")) or None,
        # The person in charge has left, is suspended or has lost her role.
        "needs_somebody": bool(row.get("in_charge_gone")),
        "shifts": shifts_with_counts(row, counters),
    }


def _undo_deadline(row: Activity) -> datetime | None:
    """Return the deadline for undoing the last edit, which may already have passed.

    ``before`` is that edit's snapshot. It is valid only for the revision that the edit produced.
    """
    before = row.get("before")
    return before["until"] if before and before["revision"] == row["revision"] else None


def shifts_with_counts(row: Activity, counters: Mapping[str, PlaceCounter]) -> list[ShiftView]:
    """Return an activity's shifts with each role's counts; ``counters`` is keyed by id."""
    return [_shift_with_counts(shift, counters) for shift in row["shifts"]]


def _shift_with_counts(shift: Shift, counters: Mapping[str, PlaceCounter]) -> ShiftView:
    base: ShiftBase = shift
    return {**base, "roles": [_role_with_counts(shift, role, counters) for role in shift["roles"]]}


def _role_with_counts(shift: Shift, role: Role, counters: Mapping[str, PlaceCounter]) -> RoleView:
    counter = counters.get(counter_id(shift["shift_id"], role["role_id"]), {})
    taken = counter.get("taken", 0)
    return {
        **role,
        "taken": taken,
        "waiting": counter.get("waiting", 0),
        "applied": counter.get("applied", 0),
        "free": max(0, role["places"] - taken),
    }


def _may_manage(identity: Identity | None, row: Activity) -> bool:
    return identity is not None and identity.reaches("organiser", row["organisation_path"])


def _may_edit(identity: Identity | None, row: Activity) -> bool:
    is_in_charge = identity is not None and identity.holds(charge_holder_id(row))
    return is_in_charge or _may_manage(identity, row)


def get_managed_activity(activity_id: str, identity: Identity, *, store: Store) -> Activity:
    """Return the activity if the caller is its person in charge or an organiser in scope.

    Raises NoSuchActivity, OutOfScope.
    """
    activity = store.activities.get(activity_id)
    if activity is None:
        raise NoSuchActivity()
    if not identity.holds(charge_holder_id(activity)):
        identity.must_reach("organiser", activity["organisation_path"])
    return activity


def find_current_shift(activity: Activity, now: datetime, early: timedelta) -> Shift | None:
    """Return the first shift that is running or starts within ``early``."""
    active = [shift for shift in activity["shifts"] if shift["cancelled"] is None]
    return next((s for s in active if s["start"] - early <= now < s["end"]), None)


def describe_held_dates(activity: ActivityBase) -> str:
    """Return the dates of an archived activity without times, or "" for any other activity.

    Such an activity was imported with only its days, months or years, and perhaps a ``day_part``
    such as "morning". Equal first and last dates are shown once.
    """
    dates = " – ".join(map(on_day, dict.fromkeys(get_held_dates(activity, zone()) or ())))
    part = activity.get("day_part")
    return f"{dates} {t(*DAY_PART_LABELS[part])}" if part else dates


def describe_start(activity: ActivityBase, show_moment: Callable[[datetime], str] = when) -> str:
    """Return the start, as precisely as it is known."""
    start = activity.get("starts_at")
    return describe_held_dates(activity) or (show_moment(start) if start else "")
