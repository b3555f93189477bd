"""Preview which volunteers an edit to an activity would affect.

A sign-up (``row``) holds a copy of its activity's details, and ``target`` is that copy after the
edit. ``unmet`` names the requirements that she fails, such as "too_young". A person's ``busy``
lists the times of her accepted shifts.
"""

from collections.abc import Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import datetime
from typing import TypedDict

from services.activities.context import Context
from services.activities.core.courses.operations.lessons import learners_to_enrol
from services.activities.core.programme import operations as programme_operations
from services.activities.core.programme.domain import lifecycle, series_edits
from services.activities.core.programme.domain.records import Activity
from services.activities.core.programme.operations import get_activity_in_scope
from services.activities.core.publishing.operations.editing import ChangeActivity, validate_edit
from services.activities.core.replicas.domain import BusyTime, VolunteerReplica
from services.activities.core.sign_ups.domain import edit_effects, payloads, rules
from services.activities.core.sign_ups.domain.records import SignUp, SignUpChanges
from services.activities.core.sign_ups.operations.requirements import load_requirements
from services.activities.core.sign_ups.operations.whereabouts import can_see_clash, log_look_up
from services.activities.settings import ActivitySettings
from shared.refusal import Refusal
from shared.security.auth import Identity
from shared.storage.repeats import is_retry

_MAX_LISTED = 50


@dataclass(frozen=True, slots=True)
class Affected:
    """A volunteer who would be notified, and the requirements that would newly be unmet."""

    sign_up_id: str
    name: str
    start: datetime
    unmet: list[str]


class Overlap(TypedDict):
    """A volunteer whom the edit would double-book, with the other activity's title and times.

    If the caller may not see that shift, the title is empty and the times are the edited shift's.
    """

    sign_up_id: str
    name: str
    activity_title: str
    start: datetime
    end: datetime


@dataclass(slots=True)
class Effects:
    """The effects of an edit: full counts, and up to 50 names in each list.

    ``people`` counts those to notify, who are listed in ``affected``. ``ineligible`` counts those
    who would no longer meet the requirements. ``overlapping`` counts those who would be
    double-booked; ``named`` lists them.
    """

    people: int = 0
    ineligible: int = 0
    affected: list[Affected] = field(default_factory=list)
    overlapping: int = 0
    named: list[Overlap] = field(default_factory=list)


def preview_activity_edit(
    message: ChangeActivity, *, context: Context, whole_series: bool = False
) -> Effects:
    """Return who would be notified, become ineligible or be double-booked.

    Nothing is written but an access-log entry for those who would be double-booked. Raises the
    errors of change_activity, except those specific to published activities.
    """
    old = get_activity_in_scope(message.activity_id, message.by, context.store)
    # An earlier attempt of this request has saved the edit, so nothing is left to confirm.
    if is_retry(old):
        return Effects()
    weeks = [validate_edit(old, message, context)]
    later_weeks = programme_operations.list_later_weeks(old, context.store) if whole_series else []
    for week in later_weeks:
        edit = series_edits.carry_over(message.fields, old, weeks[0], week, context.zone)
        change = ChangeActivity(week["_id"], week["revision"], edit.fields, message.by)
        with suppress(Refusal):  # that week would stay as it is
            message.by.must_reach("organiser", week["organisation_path"])
            weeks.append(validate_edit(week, change, context))
    effects = [effect for week in weeks for effect in _effects_on(week, context)]
    clashes = [(row, clash) for row, _, clash in effects if clash]
    if ids := {row["volunteer_id"] for row, _ in clashes}:
        filters = {"activity_id": old["_id"], "list": "clashes"}
        log_look_up(ids, "page", filters, old, message.by, context)
    people: dict[str, Affected] = {}
    # Those with newly unmet requirements come first, then the earliest shifts. Each person is
    # listed once, with her first sign-up in that order. Clashes are counted per sign-up.
    for row, unmet, _ in sorted(effects, key=lambda effect: (not effect[1], effect[0]["start"])):
        affected = Affected(row["_id"], row["name"], row["start"], unmet)
        people.setdefault(row["volunteer_id"], affected)
    return Effects(
        people=len(people),
        ineligible=sum(bool(person.unmet) for person in people.values()),
        affected=[*people.values()][:_MAX_LISTED],
        overlapping=len(clashes),
        named=[_describe(row, clash, message.by, context) for row, clash in clashes[:_MAX_LISTED]],
    )


def _effects_on(
    new: Activity, context: Context
) -> Iterator[tuple[SignUp, list[str], BusyTime | None]]:
    """Yield each affected sign-up with its newly unmet requirements and its new overlap."""
    rows = list(context.store.sign_up_sync.list_live(new["_id"]))
    people = context.store.people.get_many({row["volunteer_id"] for row in rows})
    requirements = load_requirements(new, context)
    now = context.clock()
    for row in rows:
        target = _fields_after_edit(row, new, context.settings)
        person = people.get(row["volunteer_id"])
        before = row.get("unmet", [])
        unmet = requirements.unmet(person, row) if person and row["end"] > now else before
        if edit_effects.changes_to_notify(row, target) or unmet != before:
            newly_unmet = [name for name in unmet if name not in before]
            yield {**row, **target}, newly_unmet, _new_overlap(row, target, new, people)
    # A course's learners are enrolled in an added lesson, and notified of that.
    if learners := learners_to_enrol(new, context=context):
        yield from (
            (row, [], None) for row in context.store.sign_ups.list_for_course(new["_id"], learners)
        )


def _fields_after_edit(row: SignUp, new: Activity, settings: ActivitySettings) -> SignUpChanges:
    """Return the sign-up's fields after the edit, unchanged if its role is removed."""
    shifts = [candidate for candidate in new["shifts"] if candidate["shift_id"] == row["shift_id"]]
    roles = [
        role
        for candidate in shifts
        for role in candidate["roles"]
        if role["role_id"] == row["role_id"]
    ]
    if not roles:
        # ``changes_to_notify`` needs this key, which is optional in a sign-up.
        return {"withdrawal_minutes": 0, **row}
    shift = lifecycle.find_shift(new, row["shift_id"])
    return payloads.fields_from_activity(new, shift, roles[0], settings.window)


def _new_overlap(
    row: SignUp, target: SignUpChanges, new: Activity, people: Mapping[str, VolunteerReplica]
) -> BusyTime | None:
    """Return the shift that would clash after the edit, unless she already has a clash."""
    person = people.get(row["volunteer_id"])
    if row["status"] != "accepted" or person is None:
        return None
    busy = edit_effects.reschedule_busy_times(person["busy"], new)
    other = rules.find_clash(busy, {**row, **target})
    return None if rules.find_clash(person["busy"], row) else other


def _describe(row: SignUp, clash: BusyTime, caller: Identity, context: Context) -> Overlap:
    is_visible = can_see_clash(caller, row["volunteer_id"], clash, context)
    return {
        "sign_up_id": row["_id"],
        "name": row["name"],
        "activity_title": clash["title"] if is_visible else "",
        "start": clash["start"] if is_visible else row["start"],
        "end": clash["end"] if is_visible else row["end"],
    }
