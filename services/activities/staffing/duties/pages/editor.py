"""The view model of the editor that opens in a duty's month calendar.

Selecting a free place lists the people to add. Selecting a name opens a menu, which leads to
replacements or to partners for a swap.
"""

from dataclasses import dataclass
from typing import Any, NamedTuple

from marshmallow import validate

from services.activities.context import Context
from services.activities.core.sign_ups.domain.companions import MAX_CHILDREN_ALONG
from services.activities.staffing.duties.domain.cells import Cell, Seat
from services.activities.staffing.duties.domain.month import Month
from services.activities.staffing.duties.operations.choices import list_choices
from services.activities.staffing.duties.operations.exchanges import find_obstacle_to_exchange
from services.activities.staffing.duties.pages import labels
from services.activities.staffing.duties.pages.month_view import Option, build_options
from shared.pages import t
from shared.pages.words import weekday_name, when
from shared.web import current
from shared.web.problems import language
from shared.web.schemas import Id, Input, Text

_MAX_PARTNERS = 60


class EditorArgs(Input):
    """The cell whose editor is open: for one of its people, or else to add somebody."""

    cell = Text(max=60, load_default="")
    person = Id(load_default="")
    mode = Text(load_default="", validate=validate.OneOf(["swap", "replace"]))
    q = Text(min=0, max=50, load_default="")
    part = Text(load_default="")  # if set, only the editor's HTML fragment is returned


class Partner(NamedTuple):
    """A seat to swap with, or a free place. ``value`` is its cell's id and its person's."""

    value: str
    name: str
    note: str
    is_allowed: bool


@dataclass(frozen=True, slots=True)
class Editor:
    """``mode`` is "add" for a free place, and "menu", "swap" or "replace" for a seat."""

    cell: Cell
    seat: Seat | None
    mode: str
    text: str
    options: list[Option]
    partners: list[Partner]
    has_more: bool
    repeats: list[tuple[str, str]]
    max_children: int = MAX_CHILDREN_ALONG


def build_editor(month: Month, args: dict[str, Any], context: Context) -> Editor | None:
    cell = month.cells_by_id.get(args["cell"])
    if cell is None or not cell.is_open:
        return None
    seat = cell.find_seat(args["person"])
    mode = (args["mode"] or "menu") if seat else "add"
    choices = []
    if mode in ("add", "replace"):
        choices = list_choices(month, cell, args["q"], current(), context=context)
    partners = []
    if seat and mode == "swap":
        partners = _list_partners(month, cell, seat, args["q"], context)
    day = weekday_name(cell.day)
    return Editor(
        cell=cell,
        seat=seat,
        mode=mode,
        text=args["q"],
        options=build_options(month, choices),
        partners=partners[:_MAX_PARTNERS],
        has_more=len(partners) > _MAX_PARTNERS,
        repeats=[
            ("once", t("仅这一天", "This day")),
            ("weekly", t(f"每{day}", f"Every {day}")),
            ("fortnightly", t(f"隔{day}", f"Every other {day}")),
        ],
    )


def _list_partners(
    month: Month, cell: Cell, seat: Seat, text: str, context: Context
) -> list[Partner]:
    """Return the month's other seats by date, then its free places, then the barred swaps."""
    names = labels.distinct_names(month.people.values())
    wanted_ids = set(context.store.duties.filter_people(text, [*names]) if text else names)
    seats = []
    free_places = []
    for other in month.cells:
        if not other.is_open or other is cell or other in month.list_cells_of(seat.volunteer_id):
            continue
        own_refusal = find_obstacle_to_exchange(month, seat.volunteer_id, other, cell)
        for partner in other.seats:
            key = partner.volunteer_id
            if not partner.takes_place or key not in wanted_ids:
                continue
            note = when(other.start)
            refusal = own_refusal or find_obstacle_to_exchange(month, key, cell, other)
            if refusal:
                whose = f"{names[seat.volunteer_id]}{t('：', ': ')}" if own_refusal else ""
                note += f" · {whose}{refusal.text(language())}"
            seats.append(Partner(f"{other.id} {key}", names[key], note, refusal is None))
        if other.missing and not (own_refusal or text):
            free_places.append(Partner(other.id, t("空位", "Free place"), when(other.start), True))
    return sorted([*seats, *free_places], key=lambda partner: not partner.is_allowed)
