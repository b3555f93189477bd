"""Turn the tables of hours by person into papers for the page, the printout and the workbook.

Each line ends in three figures: times served, hours in the period, and hours from 1 January to the
period's end.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import timedelta
from itertools import count
from typing import Literal, NamedTuple

from services.hours.context import Context
from services.hours.reporting.person_totals.domain.table import (
    Group,
    Grouping,
    Row,
    Sums,
    Table,
    group_rows,
    tenths_of_hours,
)
from services.hours.reporting.person_totals.views import labels
from services.hours.reporting.person_totals.views.labels import format_hours
from services.hours.reporting.person_totals.views.tables import Tables
from shared.pages.words import full_date, t
from shared.people.namesakes import Namesakes
from shared.precedence import giving_way

_CLOSING_LINES = 3


class Line(NamedTuple):
    """A line of a paper: its number or label, its texts, and then the three figures of ``sums``."""

    number: int | str
    texts: Sequence[str]
    sums: Sums
    kind: Literal["row", "others", "subtotal", "total"] = "row"
    row: Row | None = None


@dataclass(frozen=True, slots=True)
class Paper:
    """A table with its title, notes and signatures. The last line is the total."""

    name: str
    title: tuple[str, str]
    headings: Sequence[str]
    lines: Sequence[Line]
    notes: Sequence[str]
    above: tuple[str, str]
    signatures: tuple[str, str, str]
    organisation_id: str
    warning: str = ""
    """Says in the workbook that the figures are incomplete. The page has its own warning."""

    @property
    def closing_start(self) -> int:
        """The index of the first line that must stay on the page of the signatures."""
        return max(0, len(self.lines) - _CLOSING_LINES)


@giving_way()
def build_papers(
    tables: Tables, grouping: Grouping | None, *, by_unit: bool, context: Context
) -> list[Paper]:
    """Return the organisation's paper or, ``by_unit``, an overview and that of each unit."""
    writer = PaperWriter(tables, grouping, context)
    if by_unit:
        return [
            writer.overview(),
            *(writer.people(table) for table in tables.units if table.served),
        ]
    return [writer.people(tables.whole)]


class PaperWriter:
    """Words the papers of one request in the caller's language."""

    def __init__(self, tables: Tables, grouping: Grouping | None, context: Context) -> None:
        self._tables = tables
        self._grouping = grouping
        self._context = context

    def people(self, table: Table) -> Paper:
        paper = self.people_without_names(table)
        return replace(paper, lines=add_names(paper.lines, table))

    def people_without_names(self, table: Table) -> Paper:
        """Word all but the rows' first text, so that a page can ``add_names`` to its own lines."""
        headings = [t("姓名", "Name")]
        if self._grouping == "team":
            headings.append(t("服务队", "Team"))
        if table.tree.has_villages:
            headings.append(t("所在村", "Village"))
        blanks = ["" for _ in headings[1:]]
        lines = list(self._list_people(table))
        # Without this line, the column of the year would not add up to the office's own figure.
        other_minutes = table.everyone.year_minutes - table.total.year_minutes
        if lines and other_minutes:
            texts = [t("本期未服务的人员", "Others this year"), *blanks]
            lines.append(Line("", texts, Sums(year_minutes=other_minutes), "others"))
        people = [labels.count_people(len(table.rows)), *blanks]
        lines.append(Line(t("合计", "Total"), people, table.everyone, "total"))
        is_shared = self._grouping == "team" and any(len(row.teams) > 1 for row in table.rows)
        notes = [] if is_shared else _explain_rounding(lines)
        if is_shared:
            notes.append(
                t(
                    "加入多支服务队的，在各队分别列出，合计只计一次。",
                    "A member of several teams is listed in each, and counts once in the total.",
                )
            )
        if unnamed := sum(not row.person.is_named for row in table.rows):
            notes.append(
                t(
                    "为保护个人信息，{}不列姓名，时长已计入。",
                    "Counted but not named, for privacy: {}.",
                ).format(labels.count_people(unnamed))
            )
        subject = t("巾帼志愿服务时长统计表", "Volunteer hours by person")
        return self._build(table, subject, headings, lines, notes)

    def overview(self) -> Paper:
        """Word a line for each unit. Its year so far is that of everyone, listed or not."""
        whole = self._tables.whole
        lines = [
            Line(
                number,
                (self._name(unit), labels.count_people(len(unit.served))),
                unit.everyone,
            )
            for number, unit in enumerate(self._tables.units, 1)
        ]
        people = ("", labels.count_people(len(whole.served)))
        lines.append(Line(t("合计", "Total"), people, whole.everyone, "total"))
        notes = _explain_rounding(lines)
        if sum(len(table.served) for table in self._tables.units) > len(whole.served):
            notes.append(labels.explain_people_total())
        headings = [t("单位", "Organisation"), t("服务人数", "Volunteers")]
        subject = t("巾帼志愿服务时长汇总表", "Volunteer hours by organisation")
        paper = self._build(whole, subject, headings, lines, notes)
        return replace(paper, name=t("汇总", "Overview"))

    def _name(self, table: Table) -> str:
        name: str = table.tree.root["name"]
        if table is not self._tables.whole and table.tree.root_id == self._tables.tree.root_id:
            return labels.name_own_share(name)
        return name

    def _list_people(self, table: Table) -> Iterator[Line]:
        villages = {
            village: labels.village_label(village)
            for village in {row.village for row in table.rows}
        }
        has_villages = table.tree.has_villages
        is_by_team = self._grouping == "team"
        is_grouped = is_by_team or bool(self._grouping and has_villages)
        groups = [Group(None, False, table.rows)]
        if self._grouping and is_grouped:
            groups = group_rows(table.rows, self._grouping)
        numbers = count(1)
        for group in groups:
            label = labels.group_label(group)
            team = [label] if is_by_team else []
            for row in group.rows:
                texts = [*team, villages[row.village]] if has_villages else team
                yield Line(next(numbers), texts, row.sums, "row", row)
            if is_grouped:
                texts = [labels.count_people(len(group.rows)), label]
                if is_by_team and has_villages:
                    texts.append("")
                yield Line(t("小计", "Subtotal"), texts, group.total, "subtotal")

    def _build(
        self, table: Table, subject: str, headings: list[str], lines: list[Line], notes: list[str]
    ) -> Paper:
        days = self._tables.days
        name = self._name(table)
        figures = (
            t("服务次数", "Times served"),
            labels.hours_heading(days),
            labels.year_heading(days),
        )
        author = self._tables.author if table.tree.root_id == self._tables.tree.root_id else ""
        return Paper(
            organisation_id=table.tree.root_id,
            name=name,
            title=(t("{}{}", "{}, {}").format(name, labels.period_label(days)), subject),
            headings=[t("序号", "No."), *headings, *figures],
            lines=lines,
            notes=[*self._describe_total(lines[-1].sums), *notes],
            above=(
                t("填报单位（盖章）：", "Organisation (seal):"),
                t("单位：次、小时", "In hours"),
            ),
            signatures=(
                t("填表人：", "Prepared by: ") + author,
                t("负责人：", "Approved by:"),
                full_date(self._context.today),
            ),
        )

    def _describe_total(self, total: Sums) -> Iterator[str]:
        today = self._context.today
        if self._tables.days.first <= today < self._tables.days.last:
            yield t("数据截至{}。", "As of {}.").format(full_date(today))
        if self._tables.scope == "members":
            yield t("含参加其他单位活动的时长。", "Includes service for other organisations.")
        if total.back_minutes:
            text = t("其中补录{}小时。", "Includes {} hours of back-entries.")
            yield text.format(format_hours(total.back_minutes))
        if total.imported_minutes:
            yield t(
                "其中导入{}小时，未记到具体日期的不计次数。",
                "Includes {} imported hours, which add to times served only if their day is known.",
            ).format(format_hours(total.imported_minutes))
        if total.notice_due:
            # A notice ends at midnight, so its last day is that of the minute before.
            last_day = (
                total.notice_due.astimezone(self._context.zone) - timedelta(minutes=1)
            ).date()
            yield t("公示至{}。", "On public notice until {}.").format(full_date(last_day))


def add_names(lines: Sequence[Line], table: Table) -> list[Line]:
    """Put each row's name before its other texts. Namesakes are sought in the whole table."""
    names = Namesakes(row.person for row in table.rows if row.person.is_named)
    unnamed = t("志愿者", "A volunteer")

    def add_name(line: Line, row: Row) -> Line:
        name = names.label(row.person) if row.person.is_named else unnamed
        return Line(line.number, [name, *line.texts], line.sums, line.kind, row)

    return [add_name(line, line.row) if line.row else line for line in lines]


def _explain_rounding(lines: Sequence[Line]) -> list[str]:
    """Return a note if the printed rows do not add up to a printed subtotal or total."""
    group: list[Sums] = []
    rows: list[Sums] = []
    for line in lines:
        if line.kind in ("row", "others"):
            group.append(line.sums)
            rows.append(line.sums)
        elif _adds_up(rows if line.kind == "total" else group, line.sums):
            group = []
        else:
            return [labels.explain_rounding()]
    return []


def _adds_up(parts: Sequence[Sums], total: Sums) -> bool:
    hours = sum(tenths_of_hours(part.minutes) for part in parts)
    year = sum(tenths_of_hours(part.year_minutes) for part in parts)
    return (hours, year) == (tenths_of_hours(total.minutes), tenths_of_hours(total.year_minutes))
