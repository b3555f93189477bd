"""The records from which a work report's draft is written."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Literal, NamedTuple, TypedDict

from services.registers.domain.plan import Progress


class Citation(TypedDict):
    """A record that a paragraph draws on."""

    kind: Literal["task", "project", "activity", "team", "honour"]
    id: str
    title: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Highlight:
    """An activity that the draft names. ``excerpt`` opens its organiser's summary."""

    id: str
    title: str
    host: str
    location: str
    first_month: int
    last_month: int
    is_course: bool
    excerpt: str
    teams: Sequence[Citation]


@dataclass(frozen=True, slots=True, kw_only=True)
class PlanItem:
    """A plan item, with its progress from January to the end of the report's period."""

    id: str
    title: str
    chapter: str
    last_month: int
    responsible: str
    is_done: bool
    is_due: bool
    targets: Sequence[Progress]


class Project(NamedTuple):
    id: str
    title: str
    purpose: str
    partner: str
    fund: str


class Honour(NamedTuple):
    id: str
    title: str
    awarded_by: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Material:
    """Everything but the figures. ``as_of`` is today while the period is still running."""

    organisation: str
    year: int
    half: int | None
    as_of: date | None
    plan: Sequence[PlanItem]
    next_plan: Sequence[PlanItem]
    projects: Sequence[Project]
    honours: Sequence[Honour]
    categories: Mapping[str, str]
    """The main categories of the activities outside the plan, by paragraph name."""
    highlights: Mapping[str, Sequence[Highlight]]
    """The largest activities of each plan item, project and category, largest first."""
