"""One line of an organiser's list of people, and its outcome."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Literal

from shared.people.details import PersonDetails
from shared.refusal import Refusal
from shared.storage.mongo import Document


@dataclass(frozen=True, slots=True)
class PersonLine:
    """A line as ``written``, and the organiser's choice: ``volunteer_id``, or a ``new`` person.

    With ``is_adult``, the organiser's word takes the place of a new person's sex and age.
    ``village_ids`` are the organisations that the village on the line may mean.

    ``doubt`` makes the organiser decide. With "name", the text may not be a name, which is asked
    unless a volunteer matches. With "coming", the person may not be coming, which is always asked.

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
    doubt: Literal["", "name", "coming"] = ""
    joined_name: str = ""
    is_literal: bool = False
    real_name: str = ""


@dataclass(frozen=True, slots=True)
class LineOutcome:
    """The outcome of a line.

    ``status`` is done, repeated (already had a place), choose (among ``candidates``), unknown
    (nobody matches and the line does not describe a new person) or refused. If the person
    ``is_remembered`` from an earlier answer, a preview's ``candidates`` are the other choices.
    """

    status: str
    person: Document | None = None
    candidates: Sequence[Document] = ()
    refusal: Refusal | None = None
    details: PersonDetails | None = None
    is_new: bool = False
    refused_id: str | None = None  # the registered volunteer whom the refusal is about
    is_remembered: bool = False
