"""Build the review of an imported rota: its questions, and every name that was not placed.

Turns with the same issue form one ``Group``, so an unknown name on four days is asked about once.
The options of a question about a person are the ids of namesakes, those about a week are ISO dates
of Mondays, and those about a shift look like "08:30-11:30 志愿者". The last is usually "skip".
"""

from collections import Counter, defaultdict
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from typing import NamedTuple, Protocol, get_args

from services.activities.context import Context
from services.activities.core.replicas.domain import VolunteerReplica
from services.activities.staffing.duties.domain import rotas
from services.activities.staffing.duties.domain.month import Month
from services.activities.staffing.duties.domain.records import Entry
from services.activities.staffing.duties.domain.rota_results import Review, find_person
from services.activities.staffing.duties.domain.rotas import Issue, Unplaced
from services.activities.staffing.duties.domain.stored_rotas import load_reading
from services.activities.staffing.duties.views import rota_wording as wording
from shared.contracts.volunteer_fields import ERASED_NAME, WEEKDAYS
from shared.pages import t
from shared.pages.words import short_date
from shared.people.namesakes import Namesakes
from shared.rotas.records import RotaReading, UnusedText
from shared.storage.mongo import Document
from shared.time.public_holidays import holiday_on
from shared.web.problems import language

# Groups are listed in the order in which the kinds are declared, with questions first.
_ORDER = [*get_args(rotas.QuestionKind), *get_args(rotas.NoteKind)]
# Kinds of issue that leave out a turn which the rota does mean as duty.
_LOSSES = ("no_day", "unread", "bad_day", "no_shift", "refused")
_ASIDES = ("leader", "role", "signer", "note", "off", "moved")  # no shift can be lost in these
_SAFER_WITHOUT = ("role", "remark", "mark")  # questions that offer "skip" first
_MAX_SEARCHED = 30  # names for which similar ones are offered at once
_MAX_QUOTED_NAMES = 20


class Item(NamedTuple):
    """A name or mark, where it stood, and its day as far as that is known."""

    where: str
    name: str
    when: str


class Option(NamedTuple):
    value: str
    label: str


class Group(NamedTuple):
    """The items that one question or reason keeps out. A reason has no ``key``."""

    kind: str
    key: str
    text: str
    options: list[Option]
    items: list[Item]
    is_skipped: bool
    month: str  # YYYY-MM if the items were imported into another month, or else ""
    days: list[date]  # that staff may tick instead of choosing an option

    @property
    def is_aside(self) -> bool:
        return self.kind in _ASIDES

    @property
    def needs_days(self) -> bool:
        """Whether ticking days is the only answer that places anybody."""
        return bool(self.days) and all(option.value == rotas.SKIP for option in self.options)

    @staticmethod
    def name_day(day: date) -> str:
        return f"{short_date(day, day)} {t(*list(WEEKDAYS.values())[day.weekday()])}"


class MatchedName(NamedTuple):
    """A name of the rota and whom it was taken for. An answer under ``key`` changes that."""

    key: str
    name: str
    volunteer_id: str
    label: str


class UnusedTextView(NamedTuple):
    where: str
    text: str
    words: str
    governs: int  # the number of turns
    is_asked: bool  # a question or a reason shows it


@dataclass(frozen=True, slots=True)
class RotaView:
    rota_id: str
    at: datetime
    file_name: str
    drafted: int  # unconfirmed changes to coming shifts
    to_confirm: int  # past attendance that awaits confirmation
    notified: int  # confirmed changes to coming shifts
    kept: int  # submitted or past, so that an undo leaves them
    unchanged: int  # already in the month
    placeable: int  # what placing the rota again would settle now
    joined: list[str]  # the names of those whom it added to the duty's people
    people: list[MatchedName]
    questions: list[Group]
    unplaced: list[Group]
    unused_text: list[UnusedTextView]

    @property
    def has_losses(self) -> bool:
        """Whether a turn is left out that the rota does mean as duty."""
        return any(group.kind in _LOSSES for group in self.unplaced)

    @property
    def is_open(self) -> bool:
        """Whether anything is left to do or to know."""
        is_settled = (self.notified or self.kept) and not self.has_losses
        is_listed = bool(self.unplaced or self.unchanged) and not is_settled
        return is_listed or any((self.drafted, self.to_confirm, self.questions, self.placeable))


class NameSuggestions(Protocol):
    """Finds the people whom an unknown name may mean."""

    def find_former(self, name: str) -> Document | None: ...

    def suggest(self, name: str) -> list[VolunteerReplica]: ...


class RotaWording:
    """Words the imports of a month."""

    def __init__(self, month: Month, search: NameSuggestions, context: Context) -> None:
        self._month = month
        self._search = search
        self._context = context
        self._searches_left = _MAX_SEARCHED

    def build(self, review: Review) -> RotaView:
        rota, result, changes = review
        rows: dict[tuple[str, str, bool], list[Unplaced]] = defaultdict(list)
        for row in sorted(changes.unplaced, key=lambda row: _ORDER.index(row.issue.kind)):
            issue = row.issue
            reason = issue.refusal.text(language()) if issue.refusal else ""
            subject = issue.subject if issue.kind == "moved" else reason or self._find_holiday(row)
            rows[issue.kind, issue.key or subject, issue.is_skipped].append(row)
        groups = [self._build_group(listed) for listed in rows.values()]
        questions = [group for group in groups if group.key and not group.is_skipped]
        # A turn's ``done`` lists the places that have its person, also those that had her before.
        # They are reported as unchanged only if the import itself changed nothing.
        done = sum(len(turn["done"]) for turn in rota["turns"])
        placed = sum(
            entry.get("rota_id") == rota["_id"] and _is_placed(entry)
            for entry in self._month.entries
        )
        return RotaView(
            rota_id=rota["_id"],
            at=rota["at"],
            file_name=rota["file_name"],
            drafted=len(result.drafted),
            to_confirm=len(result.waiting),
            notified=len(result.notified),
            kept=len(result.kept),
            unchanged=0 if placed else done,
            placeable=len(changes.done),
            joined=[
                self._month.people[key]["name"]
                for key, member in self._month.members.items()
                if member.get("rota_id") == rota["_id"]
            ],
            people=self._list_matched(review),
            questions=questions,
            unplaced=[group for group in groups if group not in questions],
            unused_text=_list_unused_text(load_reading(rota), changes.unplaced),
        )

    def _list_matched(self, review: Review) -> list[MatchedName]:
        rota, _, changes = review
        turns = load_reading(rota).turns
        matches = [
            (key, turns[first], person)
            for key, (first, *_) in changes.matched.items()
            if (person := find_person(rota["turns"][first], self._month))
            if person["name"] != ERASED_NAME
        ]
        home_ids = [person["organisation_id"] for _, _, person in matches]
        homes = self._context.store.replicas.organisations(home_ids) if matches else {}
        namesakes = Namesakes({person["_id"]: person for _, _, person in matches}.values())
        names = []
        for key, turn, person in matches:
            home = homes.get(person["organisation_id"])
            label = namesakes.label(person) + (f" · {home['name']}" if home else "")
            names.append(MatchedName(key, turn.name, person["_id"], label))
        return names

    def _find_holiday(self, row: Unplaced) -> str:
        """Return the holiday on which a turn found no shift, as "春节 · Spring Festival", or ""."""
        if row.issue.kind != "no_shift" or row.day is None:
            return ""
        if any(cell.day == row.day for cell in self._month.cells):
            return ""
        return holiday_on(row.day, self._context.store.calendar.days())

    def _build_group(self, rows: Sequence[Unplaced]) -> Group:
        issue = rows[0].issue
        items = list(dict.fromkeys(map(_build_item, rows)))
        if issue.kind == "texts":
            items = _list_texts(rows)
        days = [] if issue.is_skipped else sorted({day for row in rows for day in row.issue.days})
        options = [] if issue.is_skipped or not issue.key else self._list_options(issue)
        text = self._describe(issue, rows)
        month = issue.subject if issue.kind == "moved" else ""
        return Group(issue.kind, issue.key, text, options, items, issue.is_skipped, month, days)

    def _describe(self, issue: Issue, rows: Sequence[Unplaced]) -> str:
        if issue.refusal:
            return issue.refusal.text(language())
        if holiday := self._find_holiday(rows[0]):
            zh, _, en = holiday.partition(" · ")
            days = sorted({row.day for row in rows if row.day})
            listed = t("、", ", ").join(short_date(day, day) for day in days)
            zh = zh.removesuffix("放假")  # an office's own day off has no other name
            return t(f"{listed}是{zh}假期，不值班。", f"There is no duty on {listed} ({en}).")
        if issue.kind in wording.NOTES:
            return str(wording.NOTES[issue.kind])
        if issue.kind in wording.QUESTIONS:
            names = list(dict.fromkeys(row.turn.name for row in rows))
            quoted = t("、", ", ").join(names[:_MAX_QUOTED_NAMES]) + "…" * bool(
                names[_MAX_QUOTED_NAMES:]
            )
            return str(wording.QUESTIONS[issue.kind]).format(issue.subject, quoted)
        if issue.text:
            return wording.describe_text(issue.text)
        if issue.kind == "person":
            is_unknown = not issue.options[:-1] and self._searches_left
            if is_unknown and (former := self._search.find_former(issue.subject)):
                return wording.describe_former(former)
            return wording.describe_person(issue, rows[0].turn.hint)
        if issue.kind in ("month", "moved"):
            name = wording.name_month(issue.subject)
            if issue.kind == "moved":
                return t(f"已导入到{name}。", f"Imported into {name}.")
            return t(
                f"表上这些班次属于{name}，如何处理？",
                f"These shifts are in {name}. What should happen to them?",
            )
        return wording.describe_heading(issue)

    def _list_options(self, issue: Issue) -> list[Option]:
        options = []
        values = issue.options
        if issue.kind == "person":
            options = self._list_people(issue)
            values = (rotas.SKIP,)
        elif issue.kind in _SAFER_WITHOUT:
            values = (rotas.SKIP, *values[:-1])
        return options + [Option(value, self._label(issue, value)) for value in values]

    def _list_people(self, issue: Issue) -> list[Option]:
        people: list[VolunteerReplica] = [self._month.people[key] for key in issue.options[:-1]]
        if not people and self._searches_left:
            self._searches_left -= 1
            people = self._search.suggest(issue.subject)
        namesakes = Namesakes(people)
        homes = self._context.store.replicas.organisations(
            [row["organisation_id"] for row in people]
        )
        options = []
        for person in people:
            notes = [namesakes.label(person)]
            if home := homes.get(person["organisation_id"]):
                notes.append(home["name"])
            if person["_id"] not in self._month.members:
                notes.append(t("将加入值班人员", "Will be added to this duty"))
            options.append(Option(person["_id"], " · ".join(notes)))
        return options

    def _label(self, issue: Issue, value: str) -> str:
        if label := wording.ANSWERS.get((issue.kind, value)):
            return str(label)
        if value == rotas.SKIP:
            return t("不排入", "Leave out")
        if value in (rotas.HERE, rotas.THERE):
            name = wording.name_month(issue.subject if value == rotas.THERE else self._month.key)
            if value == rotas.THERE:
                return t(f"导入到{name}", f"Import into {name}")
            return t(f"按{name}排入", f"Read them as {name}")
        if issue.kind == "place":  # the subject has one post per line, and the value is an index
            return issue.subject.split("\n")[int(value)]
        if issue.kind == "week":
            monday = date.fromisoformat(value)
            return "–".join(short_date(day, day) for day in (monday, monday + timedelta(days=6)))
        return self._label_shift(value)

    def _label_shift(self, value: str) -> str:
        cells = self._month.cells
        if value == rotas.ALL:
            is_single = len({cell.day for cell in cells}) == len(cells)
            return (
                t("当天的班", "That day's shift")
                if is_single
                else t("当天各班", "All shifts of the day")
            )
        has_roles = len({cell.role for cell in cells}) > 1
        return (value if has_roles else value.partition(" ")[0]).replace("-", "–", 1)


def _is_placed(entry: Entry) -> bool:
    """Return whether an import's entry changes a shift or says that somebody came.

    Only attendance has a ``listing``, and any other than "listed" says that she did not come.
    """
    return entry["kind"] != "member" and entry.get("listing", "listed") == "listed"


def _list_unused_text(reading: RotaReading, rows: Sequence[Unplaced]) -> list[UnusedTextView]:
    """List each unused text once, however many cells have it."""
    asked = {row.issue.text.text for row in rows if row.issue.text}
    counts = Counter(
        text
        for turn in reading.turns
        if turn.role not in ("signer", "note")
        for text in {unused.text for unused in turn.unused}
    )
    views: dict[str, UnusedTextView] = {}
    for unused in reading.unused:
        text = unused.text
        view = UnusedTextView(
            _name_position(unused.where), text, unused.words, counts[text], text in asked
        )
        views.setdefault(text, view)
    return list(views.values())


def _list_texts(rows: Sequence[Unplaced]) -> list[Item]:
    """Return an item for each text of a joined question, with the first place that it governs."""
    governed: dict[UnusedText, list[Item]] = defaultdict(list)
    for row in rows:
        if row.issue.text:
            governed[row.issue.text].append(_build_item(row))
    items = []
    for text, (first, *others) in governed.items():
        more = t(f"等{len(others) + 1}处", f" and {len(others)} more") if others else ""
        places = f"{first.name} {first.when}{more}"
        items.append(Item(_name_position(text.where), f"“{text.text}”", places))
    return items


def _name_position(where: str) -> str:
    """Name the line of a pasted text by its number. A cell such as "C4" needs no words."""
    return t(f"第{where}行", f"Line {where}") if where.isdecimal() else where


def _build_item(row: Unplaced) -> Item:
    turn = row.turn
    slot = turn.slot
    where = _name_position(turn.where)
    if turn.role in ("signer", "note"):
        return Item(where, turn.name, "")
    if row.day:
        parts = [short_date(row.day, row.day)]
    else:
        # No date was worked out, so quote the sheet. A month that it does not state is 0.
        written = (day for day in (slot.first, slot.last) if day)
        days = (
            t("{}月", "{}/").format(day.month) * bool(day.month) + t("{}日", "{}").format(day.day)
            for day in written
        )
        names = list(WEEKDAYS.values())
        parts = ["–".join(days), *(t(*names[weekday]) for weekday in slot.weekdays)]
    parts += (*slot.shifts, turn.mark or turn.mark_words)
    if turn.remark and row.issue.kind == "no_day":  # no question will quote it
        parts.append(f"“{turn.remark}”")
    return Item(where, turn.name, " ".join(dict.fromkeys(filter(None, parts))))
