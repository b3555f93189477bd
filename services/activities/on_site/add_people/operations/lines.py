"""One line of an organiser's list of people, and its outcome."""

from collections import defaultdict
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import date

from shared.people.details import PersonDetails, parse_person
from shared.people.matching import MAX_CANDIDATES, Doubt
from shared.refusal import Invalid, Refusal
from shared.replicas.records import OrganisationReplica
from shared.storage.mongo import Document
from shared.storage.names import normalise_name

NOBODY = "nobody"


@dataclass(frozen=True, slots=True)
class PersonLine:
    """A line as ``written``, and the organiser's choice: ``volunteer_id``, or a ``new`` person.

    With ``is_adult``, the organiser's word takes the place of a new person's sex and age.
    ``village_ids`` are the organisations that the village on the line may mean.
    ``home_id`` is the village that the organiser chose for a new person.

    ``doubt`` is what the line's own text raises, and ``mark`` is the 大 of 刘英（大）.
    ``namesakes`` are the other lines that it could repeat; see ``link_namesakes``. ``listed_ids``
    are people whom the shift has already, and whose name alone therefore leads to a question.
    ``source`` is the line as the list has it. ``key`` identifies that line of that list for that
    shift, so that the answer ``new`` adds one woman however often the list is saved. A page gives
    that answer with ``offered_ids``, the people whom its question showed. If somebody else fits the
    line by now, the question is asked again.

    With ``updates``, her profile takes the line's phone and village. ``accepts_former`` answers the
    question about a woman who has left or died.

    ``real_name`` is the organiser's word on whom a nickname means. It outranks her other choices.

    ``joined_name`` is the other half of a pasted name such as 燕子-黄小燕. A line sent by a program
    ``is_literal``: it is compared neither with similar names nor with the office's earlier answers.
    """

    written: str = ""
    volunteer_id: str | None = None
    new: bool = False
    role_id: str | None = None
    remark: str = ""
    is_adult: bool = False
    village_ids: tuple[str, ...] = ()
    doubt: Doubt | None = None
    joined_name: str = ""
    is_literal: bool = False
    real_name: str = ""
    home_id: str = ""
    mark: str = ""
    namesakes: tuple["PersonLine", ...] = ()
    listed_ids: frozenset[str] = frozenset()
    source: str = ""
    key: str = ""
    offered_ids: frozenset[str] | None = None
    updates: bool = False
    accepts_former: bool = False

    @property
    def expects_no_namesake(self) -> bool:
        """Whether the line's new person rests on nobody having her name."""
        return not self.new or (self.offered_ids == frozenset() and not self.namesakes)


@dataclass(frozen=True, slots=True)
class ListedChanges:
    """The phone and village that a line gives a known ``person``, where hers are others."""

    person: Document
    phone: str | None
    village: OrganisationReplica | None
    is_allowed: bool  # the caller's list may change her profile


@dataclass(frozen=True, slots=True)
class LineOutcome:
    """The outcome of a line.

    ``status`` is done, repeated (already had a place), choose (among ``candidates``), unknown
    (nobody matches and the line does not describe a new person) or refused. Somebody who
    ``had_place`` is "done" if the line checks her in.

    ``doubt`` is the reason for a question, and ``other_line`` the line that raised it, if any. A
    preview keeps them and the ``candidates`` once the question is answered, so that the answer can
    be changed. ``villages`` are those that a new person may be given.
    """

    status: str
    person: Document | None = None
    candidates: Sequence[Document] = ()
    refusal: Refusal | None = None
    details: PersonDetails | None = None
    is_new: bool = False
    had_place: bool = False
    refused_id: str | None = None  # the registered volunteer whom the refusal is about
    is_remembered: bool = False
    doubt: Doubt | None = None
    other_line: PersonLine | None = None
    changes: ListedChanges | None = None
    villages: Sequence[OrganisationReplica] = ()

    @property
    def offered_ids(self) -> list[str]:
        """The known people whom a preview of the line shows."""
        found = [self.person] if self.person and not self.is_new else []
        return [person["_id"] for person in (*found, *self.candidates)]


def parse_offered(text: str | None) -> frozenset[str] | None:
    """Parse a form's record of whom a question showed: ids with spaces between them, or NOBODY."""
    return None if text is None else frozenset(text.split()) - {NOBODY}


def link_namesakes(lines: Sequence[PersonLine], today: date) -> list[PersonLine]:
    """Return the lines of one shift, each with the ``namesakes`` that rank before it.

    Of two lines with one name, only the later is asked about, unless its phone or number is the
    better evidence. A cancellation ranks first, as it casts doubt on all the others.
    """
    by_name: dict[str, list[tuple[bool, bool, bool, int]]] = defaultdict(list)
    for index, line in enumerate(lines):
        with suppress(Invalid):  # identifying the line reports that
            details = parse_person(line.written, today)
            is_name_only = not (details.phone or details.number)
            rank = (line.doubt != "cancelled", line.doubt == "mentioned", is_name_only, index)
            by_name[normalise_name(details.name)].append(rank)
    by_name.pop("", None)
    linked = list(lines)
    for ranks in by_name.values():
        indexes = [rank[-1] for rank in sorted(ranks)]
        for position, index in enumerate(indexes[1:], 1):
            earlier = indexes[: min(position, MAX_CANDIDATES)]
            linked[index] = replace(lines[index], namesakes=tuple(lines[at] for at in earlier))
    return linked
