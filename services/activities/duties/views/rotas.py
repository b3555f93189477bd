"""Word an imported rota's questions, and list every name and mark that was not placed.

A *rota* is an office's own duty list. A *turn* is one name in it with its day, and a *mark* is a
sign in its grid, such as √. To *place* a turn is to put that person on the shift. An unplaced turn
has an ``Issue``: either a question for staff, which has a ``key``, or only a reason.

Turns with the same issue form one ``Group``, so an unknown name on four days is asked about once.
The last of a question's ``options`` is always "skip"; ``options[:-1]`` are the real choices.

An issue's ``subject`` depends on its kind. It is a name for "person", YYYY-MM for "month" and
"moved", and otherwise the sheet's own words. The choices of "person" are the ids of namesakes,
those of "week" are ISO dates of Mondays, and those of a shift look like "08:30-11:30 志愿者".
"""

from collections import defaultdict
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from typing import NamedTuple, get_args

from services.activities.context import Context
from services.activities.duties.domain import rotas
from services.activities.duties.domain.month import Month
from services.activities.duties.domain.records import Entry
from services.activities.duties.domain.rota_days import BY_DATE, BY_WEEKDAY
from services.activities.duties.domain.rota_results import Review
from services.activities.duties.domain.rotas import Issue, Unplaced
from services.activities.replicas.domain import VolunteerReplica
from shared.contracts.volunteer_fields import WEEKDAYS
from shared.pages import Bilingual, t
from shared.pages.words import short_date
from shared.people.namesakes import Namesakes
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
# By kind of issue. {} and {0} are its subject, and {1} the names that it concerns.
_QUESTIONS = {
    "months": Bilingual(
        "表上有几个月份，这些日期没写是哪个月。是本月的吗？",
        "The rota names several months, and these days name none. Are they in this month?",
    ),
    "weekday": Bilingual(
        "日期和星期对不上，以哪个为准？", "A weekday contradicts its date. Which is right?"
    ),
    "place": Bilingual(
        "表上有几个地点或岗位，哪个是本项值班？",
        "The rota has several posts. Which one is this duty?",
    ),
    "mark": Bilingual("表上的“{}”是什么意思？", "What does “{}” mean?"),
    "remark": Bilingual(
        "{1}处写着“{0}”，还算值班吗？", "“{0}” is written beside {1}. Does the turn count?"
    ),
    "replace": Bilingual(
        "导入的值班表与月历不一致：有的班已排了别人，或排了表上请假的人。是否以导入的表为准？",
        "The imported rota differs from the calendar: some shifts have other people, or "
        "someone who is off. Follow the imported rota?",
    ),
}
_NOTES = {
    "no_day": Bilingual(
        "没有找到这些姓名对应的日期。如需排班，请在月历中添加。",
        "No day was found for these names. If they are on duty, add them in the calendar.",
    ),
    "bad_day": Bilingual("没有这一天，请核对日期。", "There is no such day. Check the date."),
    "no_shift": Bilingual(
        "这项值班当天没有这个班次。如需排入，请先“修改值班”；建立值班以前的服务，请用“导入历史时长”。",
        "The duty has no such shift that day. Edit the duty and place them again. "
        "Import service from before the duty began as earlier hours.",
    ),
    "off": Bilingual(
        "表上写的是请假、休息或由别人替班，因此未排入。",
        "Not placed: the rota shows leave, a rest day or a stand-in.",
    ),
    "unread": Bilingual(
        "无法确定这里指的是谁。如需排班或登记请假，请在月历中办理。",
        "It is unclear whom this means. Add the shift or the leave in the calendar if needed.",
    ),
    "leader": Bilingual(
        "表上写的是带班、负责或备班，且此人不在志愿者名单上，因此未排入。",
        "Not placed: this person is in charge or on standby, and is not one of your volunteers.",
    ),
    "note": Bilingual(
        "姓名只出现在说明或留言里，因此未排入。",
        "Not placed: the name appears only in a note or a message.",
    ),
    "signer": Bilingual(
        "此人是制表人、审核人或联系人，因此未排入。",
        "Not placed: this is a signature or a contact.",
    ),
}
_ANSWERS = {
    ("weekday", BY_DATE): Bilingual("以日期为准", "The date"),
    ("weekday", BY_WEEKDAY): Bilingual("以星期为准", "The weekday"),
    ("week", rotas.ALL): Bilingual("本月每周都一样", "Every week of the month"),
    ("place", rotas.ALL): Bilingual("都是", "All of them"),
    ("role", rotas.YES): Bilingual("也值班，排入", "Yes, they serve too"),
    ("mark", rotas.YES): Bilingual("值班", "On duty"),
    ("mark", rotas.SKIP): Bilingual("不值班（请假、休息等）", "Not on duty, such as leave"),
    ("remark", rotas.YES): Bilingual("算，排入", "Yes, place it"),
    ("replace", rotas.YES): Bilingual("以这张表为准，移出原来的人", "Yes, take the others off"),
    ("replace", rotas.SKIP): Bilingual("保留原来的安排", "Keep the month as it is"),
}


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

    @property
    def is_aside(self) -> bool:
        return self.kind in _ASIDES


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
    questions: list[Group]
    unplaced: list[Group]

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


class RotaWording:
    """Words the imports of a month. ``suggest`` finds the people whom an unknown name may mean."""

    def __init__(
        self, month: Month, suggest: Callable[[str], list[VolunteerReplica]], context: Context
    ) -> None:
        self._month = month
        self._suggest = suggest
        self._context = context
        self._searches_left = _MAX_SEARCHED

    def build(self, review: Review) -> RotaView:
        rota, result, plan = review
        rows: dict[tuple[str, str, bool], list[Unplaced]] = defaultdict(list)
        for row in sorted(plan.unplaced, key=lambda row: _ORDER.index(row.issue.kind)):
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
            placeable=len(plan.done),
            joined=[
                self._month.people[key]["name"]
                for key, member in self._month.members.items()
                if member.get("rota_id") == rota["_id"]
            ],
            questions=questions,
            unplaced=[group for group in groups if group not in questions],
        )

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
        options = [] if issue.is_skipped or not issue.key else self._list_options(issue)
        text = self._describe(issue, rows)
        month = issue.subject if issue.kind == "moved" else ""
        return Group(issue.kind, issue.key, text, options, items, issue.is_skipped, month)

    def _describe(self, issue: Issue, rows: Sequence[Unplaced]) -> str:
        if issue.refusal:
            return issue.refusal.text(language())
        if holiday := self._find_holiday(rows[0]):
            zh, _, en = holiday.partition(" · ")
            days = sorted({row.day for row in rows if row.day})
            listed = t("、", ", ").join(short_date(day, day) for day in days)
            zh = zh.removesuffix("放假")  # an office's own day off has no other name
            return t(f"{listed}是{zh}假期，不值班。", f"There is no duty on {listed} ({en}).")
        if issue.kind in _NOTES:
            return str(_NOTES[issue.kind])
        if issue.kind in _QUESTIONS:
            names = list(dict.fromkeys(row.turn.name for row in rows))
            quoted = t("、", ", ").join(names[:_MAX_QUOTED_NAMES]) + "…" * bool(
                names[_MAX_QUOTED_NAMES:]
            )
            return str(_QUESTIONS[issue.kind]).format(issue.subject, quoted)
        if issue.kind == "person":
            return _describe_person(issue, rows[0].turn.hint)
        if issue.kind in ("month", "moved"):
            name = _name_month(issue.subject)
            if issue.kind == "moved":
                return t(f"已导入到{name}。", f"Imported into {name}.")
            return t(
                f"表上这些班次属于{name}，如何处理？",
                f"These shifts are in {name}. What should happen to them?",
            )
        return _describe_heading(issue)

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
            people = self._suggest(issue.subject)
        namesakes = Namesakes(people)
        homes = self._context.store.copies.organisations([row["organisation_id"] for row in people])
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
        if label := _ANSWERS.get((issue.kind, value)):
            return str(label)
        if value == rotas.SKIP:
            return t("不排入", "Leave out")
        if value in (rotas.HERE, rotas.THERE):
            name = _name_month(issue.subject if value == rotas.THERE else self._month.key)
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


def _describe_person(issue: Issue, hint: str) -> str:
    name = issue.subject
    if issue.options[:-1]:
        name += f" ({hint})" if hint else ""
        return t(f"“{name}”是哪一位？", f"Which “{name}” is meant?")
    return t(f"名单上没有“{name}”，这是谁？", f"Nobody is called “{name}”. Who is this?")


def _describe_heading(issue: Issue) -> str:
    subject = issue.subject
    if issue.kind == "week":
        if subject:
            return t(f"“{subject}”从哪一周算起？", f"Which week is “{subject}”?")
        return t(
            "表上只写了星期，是哪一周的？", "The rota has only weekdays. Which week is it for?"
        )
    if issue.kind == "role":
        if subject:
            return t(f"“{subject}”也算值班吗？", f"Are those under “{subject}” on duty too?")
        return t("隐藏的行或列里也有安排，算值班吗？", "Do the hidden rows or columns count?")
    if subject:
        return t(f"表上的“{subject}”是哪一班？", f"Which shift is “{subject}”?")
    return t("这些姓名没写班次，是哪一班？", "These names have no shift. Which one do they take?")


def _name_month(key: str) -> str:
    first = date.fromisoformat(f"{key}-01")
    return t(f"{first.year}年{first.month}月", f"{first:%B %Y}")


def _build_item(row: Unplaced) -> Item:
    turn = row.turn
    slot = turn.slot
    # ``where`` is a line number for pasted text, and a cell such as "C4" for a spreadsheet.
    where = t(f"第{turn.where}行", f"Line {turn.where}") if turn.where.isdecimal() else turn.where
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
    return Item(where, turn.name, " ".join(dict.fromkeys(filter(None, parts))))
