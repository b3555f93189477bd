"""Add the people of a pasted list to a shift, or preview that.

The same text is always read into the same entries, so a choice names its entry by position.

A list is often a 接龙: a WeChat message to which each person adds her name. ``read_group_note``
splits it into ``entries``, one for each person, and ``unused`` lines. An outcome's status is "done"
(added), "repeated" (already listed), "choose" (a question), "unknown" or "refused".
"""

from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace

from services.activities.context import Context
from services.activities.core.programme.domain.lifecycle import find_shift
from services.activities.core.programme.domain.records import Activity, Shift, counter_id
from services.activities.core.programme.operations import get_managed_activity_by_shift
from services.activities.core.sign_ups.domain.eligibility import check_not_ended, check_shift_active
from services.activities.on_site.add_people.operations.entry import EnterPeople, enter_people
from services.activities.on_site.add_people.operations.identification import list_search_paths
from services.activities.on_site.add_people.operations.lines import (
    LineOutcome,
    PersonLine,
    parse_offered,
)
from shared.ids import id_from
from shared.people.directory import Directory
from shared.people.group_note_lines import Entry
from shared.people.group_notes import GroupNote, read_group_note, replace_identity_numbers
from shared.people.lists import MAX_PEOPLE, EmptyList
from shared.people.matching import Doubt
from shared.people.names import is_full_name
from shared.security.auth import Identity

NEW = "new"
SKIP = "skip"
EACH = "each"
"""The answer that lines with one doubtful name are several people, each to be asked about."""
UPDATE = "update:"
"""Before a volunteer's id: it is she, and her profile takes the line's phone and village."""


@dataclass(frozen=True, slots=True)
class EntryDecision:
    """The organiser's answer for an entry. ``who`` is a volunteer's id, NEW, SKIP or EACH.

    The id may follow UPDATE. ``real_name`` is what she typed to say whom a nickname means, and
    ``home_id`` is the village that she chose for a new person. With ``covers_repeats``, the
    question said that the answer also settles the later lines that read the same. ``offered`` says
    whom a page's question showed; see ``parse_offered``.
    """

    who: str = ""
    role_id: str | None = None
    real_name: str = ""
    home_id: str = ""
    covers_repeats: bool = False
    offered: str | None = field(default=None, compare=False)


class RepeatedAnswers:
    """Skips the repeats of an answered line. Call ``apply`` for each entry, in the list's order."""

    def __init__(self) -> None:
        self._settled: set[tuple[str, ...]] = set()

    def apply(self, entry: Entry, choice: EntryDecision) -> EntryDecision:
        is_answered = bool(choice.who or choice.real_name)
        if entry.wording in self._settled and not is_answered:
            return EntryDecision(SKIP)
        if choice.covers_repeats and is_answered and choice.who != EACH:
            self._settled.add(entry.wording)
        return choice


@dataclass(frozen=True, slots=True)
class AddPastedList:
    """A request to add the people named in ``text``.

    ``word`` records how they agreed, such as "by phone". ``adults`` states that new people without
    an age are adults. ``here`` also checks everyone in, and ``over_places`` allows exceeding a
    role's capacity. With ``updates``, the profiles of those who have no answer take the list's
    phones and villages.
    """

    shift_id: str
    text: str
    by: Identity
    word: str
    choices: Mapping[int, EntryDecision] = field(default_factory=dict)
    adults: bool = False
    here: bool = False
    over_places: bool = False
    updates: bool = False
    dry_run: bool = False


@dataclass(frozen=True, slots=True)
class PastedLine:
    """An entry and its outcome, whose status may also be "skipped".

    A preview proposes the emptiest role for an entry that names none.
    """

    entry: Entry
    choice: EntryDecision
    role_id: str | None
    outcome: LineOutcome


@dataclass(frozen=True, slots=True)
class PastedResult:
    """The outcomes. ``text`` has no ID numbers, and ``excess`` counts people beyond the places."""

    text: str
    lines: list[PastedLine]
    unused: list[str]
    excess: int


def add_pasted_list(message: AddPastedList, *, context: Context) -> PastedResult:
    """Enter the people of a pasted list into a shift, and return each line's outcome.

    Raises NoSuchShift, OutOfScope, NotOpen, ShiftOver, EmptyList, TooManyPeople, TextTooLong.
    """
    activity = get_managed_activity_by_shift(message.shift_id, message.by, context.store)
    shift = find_shift(activity, message.shift_id)
    check_shift_active(activity, shift)
    check_not_ended(shift, context.clock())
    text = replace_identity_numbers(message.text, context.today)
    roles = {role["name"]: role["role_id"] for role in shift["roles"]}
    villages = context.store.replicas.ids_by_name(list_search_paths(activity, message.by))
    note = read_list(text, "text", roles, villages, activity, message.by, context)
    if not note.entries:
        raise EmptyList(field="text")
    answers = RepeatedAnswers()
    choices = [
        answers.apply(entry, message.choices.get(index, EntryDecision()))
        for index, entry in enumerate(note.entries)
    ]
    role_ids = [
        choice.role_id or roles.get(entry.role)
        for entry, choice in zip(note.entries, choices, strict=True)
    ]
    free = _count_free_places(shift, context)
    # With several roles, only a preview proposes one. Its form sends them back as choices.
    if message.dry_run or len(roles) == 1:
        role_ids = _propose_roles(role_ids, free)
    people = {
        index: build_person_line(
            entry,
            choice,
            role_ids[index],
            villages,
            is_adult=message.adults,
            updates=message.updates,
        )
        for index, (entry, choice) in enumerate(zip(note.entries, choices, strict=True))
        if choice.who != SKIP
    }
    if len(note.entries) > 1:  # a single name may be typed again for yet another woman
        list_key = id_from(message.shift_id, *text.split())
        people = {at: replace(line, key=f"{list_key} {at}") for at, line in people.items()}
    request = EnterPeople(
        message.shift_id,
        list(people.values()),
        message.by,
        message.word,
        here=message.here,
        over_places=message.over_places,
        dry_run=message.dry_run,
        # A whole list is often pasted again, which must not check in those who have left. A single
        # name does check that person in again.
        keeps_check_outs=len(note.entries) > 1,
    )
    outcomes = dict(zip(people, enter_people(request, context=context), strict=True))
    lines = [
        PastedLine(entry, choices[at], role_ids[at], outcomes.get(at, LineOutcome("skipped")))
        for at, entry in enumerate(note.entries)
    ]
    added = Counter(
        line.role_id or ""
        for line in lines
        if line.outcome.status == "done" and not line.outcome.had_place
    )
    # Subtracting Counters drops negative counts, so one role's free places offset no other's
    # excess.
    return PastedResult(text, lines, note.unused, (added - Counter(free)).total())


def read_list(
    text: str,
    field_name: str,
    roles: Collection[str],
    villages: Collection[str],
    activity: Activity,
    by: Identity,
    context: Context,
) -> GroupNote:
    """Read a list, with the caller's volunteers whom its remarks name.

    Raises TextTooLong, TooManyPeople.
    """
    paths = list_search_paths(activity, by)
    list_names = Directory(context.store.people.rows, paths, context.today).list_names
    return read_group_note(
        text, roles, villages, limit=MAX_PEOPLE, field_name=field_name, list_names=list_names
    )


def build_person_line(
    entry: Entry,
    choice: EntryDecision,
    role_id: str | None,
    villages: Mapping[str, Sequence[str]],
    *,
    is_adult: bool,
    updates: bool,
) -> PersonLine:
    """Combine an entry with the organiser's answer. ``villages`` has organisations' ids by name."""
    return PersonLine(
        entry.written,
        None if choice.who in ("", NEW, EACH) else choice.who.removeprefix(UPDATE),
        new=choice.who == NEW,
        role_id=role_id,
        remark=entry.remark,
        is_adult=is_adult,
        village_ids=tuple(villages.get(entry.village, ())),
        doubt=_find_doubt(entry),
        joined_name=entry.joined_name,
        real_name=choice.real_name,
        home_id=choice.home_id,
        mark=entry.mark,
        source=entry.quote,
        offered_ids=parse_offered(choice.offered) if choice.who == NEW else None,
        updates=choice.who.startswith(UPDATE) if choice.who else updates,
    )


def _find_doubt(entry: Entry) -> Doubt | None:
    """Return the doubt that the entry's own text raises. 王芳2 may also mean two people."""
    if entry.withdraws:
        return "cancelled"
    if entry.is_doubtful:
        return "mentioned"
    return None if is_full_name(entry.name) and not entry.mark.isdecimal() else "unknown"


def _count_free_places(shift: Shift, context: Context) -> dict[str, int]:
    keys = {
        role["role_id"]: counter_id(shift["shift_id"], role["role_id"]) for role in shift["roles"]
    }
    counters = context.store.places.get_many(list(keys.values()))
    taken = {role_id: counters.get(key, {}).get("taken", 0) for role_id, key in keys.items()}
    return {
        role["role_id"]: max(0, role["places"] - taken[role["role_id"]]) for role in shift["roles"]
    }


def _propose_roles(role_ids: list[str | None], free: dict[str, int]) -> list[str | None]:
    """Give each entry without a role the one that has the most free places at that point."""
    left = {key: places - role_ids.count(key) for key, places in free.items()}
    proposed: list[str | None] = []
    for role_id in role_ids:
        chosen = role_id or max(left, key=left.__getitem__)
        proposed.append(chosen)
        if not role_id:
            left[chosen] -= 1
    return proposed
