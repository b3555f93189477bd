"""The view models of the rows and cells of a reviewed sheet.

They turn a stored ``SheetRow`` (model.py) into what the import's review page draws: each cell's
text, input and CSS classes, and the row's badge.

A row's ``doubts`` mark the cells that an open question is about, and ``problems`` its errors.
``inherited`` cells take their text from an earlier row, and ``spans`` are the [first, last]
positions of merged cells. The result "unread" is a line that is no record, such as a total.

An ASKED row is refused until a question is answered, a DOUBTED one is valid but may be left out,
and a WRONG one has an error that no answer resolves. ``name_error`` needs a WRONG row.
"""

import re
from collections.abc import Mapping, Set
from typing import NamedTuple

from shared.imports.columns import Column
from shared.imports.review.model import SheetRow, SheetTable
from shared.imports.review.statuses import ASKED, DOUBTED, NEW, REPEATED, UNCHECKED, UPDATED, WRONG
from shared.language.english import agree
from shared.pages.words import t

_MOBILE_DIGITS = 11
_NEARLY_MOBILE = re.compile(r"1[3-9]\d{6,11}")


class CellView(NamedTuple):
    """A cell. ``value`` fills its input: nothing if masked. Without ``address`` it has no input."""

    name: str
    address: str
    text: str
    value: str
    note: str
    span: int
    is_wrong: bool
    is_masked: bool
    classes: str


class Badge(NamedTuple):
    label: str
    tone: str


class RowView(NamedTuple):
    row: SheetRow
    status: str
    cells: list[CellView]
    badge: Badge
    is_open: bool
    question: str
    """The query of the page that asks about the row, if any does."""
    advice: str = ""


def list_cells(table: SheetTable, row: SheetRow, asked: Set[str] = frozenset()) -> list[CellView]:
    """List a row's cells. The input of a merged cell edits the cell that holds its value.

    ``asked`` are the keys of the questions on display (``Card.subjects``). Their cells stand out.
    """
    number = row["number"]
    prefix = f"{table['sheet']}!" * bool(table["sheet"])
    inherited = {cell["position"]: cell for cell in row.get("inherited", ())}
    highlights = _highlight_cells(row, asked)
    ends = {span[0]: span[1] for span in row.get("spans", ())}
    last_position = table["columns"][-1]["position"]
    is_spanned = row["result"] in ("title", "header", "unread")
    if is_spanned and row["result"] != "header" and not any(row["cells"][1:]):
        # A title or note in the first cell alone is drawn across the whole table.
        ends[table["columns"][0]["position"]] = last_position
    pinned = find_pinned(table)
    covered_until = -1
    cells = []
    for column, own_text in zip(table["columns"], row["cells"], strict=True):
        position = column["position"]
        if position <= covered_until:
            continue
        covered_until = min(ends.get(position, position), last_position) if is_spanned else position
        origin = number
        text = own_text
        value = own_text
        note = ""
        if source := inherited.get(position):
            text = source["text"]
            note = t("同第 %d 行", "as in row %d") % source["row"]
            if source["is_merged"]:
                origin = source["row"] if text else 0  # 0 leaves the cell without an input
                value = text
                note = t("同第 %d 行（合并单元格）", "as in row %d (merged cell)") % source["row"]
        is_edited = position in row.get("edited", ())
        is_masked = position in row.get("masked", ())
        styles = {"inherited": source, "edited": is_edited, "unused": not column["field"]}
        styles["pinned"] = position == pinned == covered_until
        classes = [highlights.get(position, ""), *(name for name in styles if styles[name])]
        cells.append(
            CellView(
                name=f"cell_{number}_{position}",
                address=f"{prefix}{column['letter']}{origin}" if origin else "",
                text=text,
                value="" if is_masked else value,
                note=t("已修改", "edited") if is_edited else note,
                span=covered_until - position + 1,
                is_wrong=highlights.get(position) == "wrong-cell",
                is_masked=is_masked,
                classes=" ".join(filter(None, classes)),
            )
        )
    return cells


def find_pinned(table: SheetTable) -> int | None:
    """Return the position of the column of names, which stays in view as the sheet scrolls."""
    named = (column["position"] for column in table["columns"] if column["field"] == "name")
    return next(named, None)


def _highlight_cells(row: SheetRow, asked: Set[str]) -> dict[int, str]:
    """Return by position the classes of the doubtful cells and, overriding those, the wrong."""
    doubts = row.get("doubts", ())
    highlights = {position: "doubtful-cell" for doubt in doubts for position in doubt["positions"]}
    for doubt in (doubt for doubt in doubts if doubt["subject"] in asked):
        highlights |= dict.fromkeys(doubt["positions"], "doubtful-cell asked")
    for problem in (item for item in row.get("problems", ()) if not item["has_question"]):
        highlights |= dict.fromkeys(problem["positions"], "wrong-cell")
    return highlights


def word_result(row: SheetRow, status: str, *, lists_people: bool) -> Badge:
    if status == UPDATED:
        return Badge(t("补充资料", "Adds details"), "info")
    if status == NEW:
        return Badge(t("新增", "New"), "success")
    if status in (ASKED, DOUBTED):
        return Badge(t("待确认", "To confirm"), "warning")
    if status == WRONG:
        return Badge(t("需修改", "To correct"), "danger")
    if status == REPEATED:
        return Badge(word_repeated(lists_people=lists_people), "secondary")
    if status == UNCHECKED:
        return Badge(t("尚未检查", "Not checked"), "secondary")
    head = {"title": t("标题", "Title"), "header": t("表头", "Header")}
    return Badge(head.get(row["result"], t("不导入", "Left out")), "secondary")


def word_repeated(*, lists_people: bool) -> str:
    return t("已在名单中", "Already listed") if lists_people else t("已有或重复", "Existing")


def name_error(table: SheetTable, row: SheetRow, fields: Mapping[str, Column]) -> str:
    """Name a row's first error in a few words, as in 手机号少1位, or return "" if it needs more."""
    problem = next(item for item in row.get("problems", ()) if not item["has_question"])
    for column, text in zip(table["columns"], row["cells"], strict=True):
        if problem["positions"] != [column["position"]] or column["field"] not in fields:
            continue
        field = fields[column["field"]]
        if not text and not row.get("inherited"):
            return t(f"缺少{field.zh}", f"No {field.en.lower()}")
        digits = re.sub(r"[\s-]", "", text)
        excess = len(digits) - _MOBILE_DIGITS
        if field.name.endswith("phone") and _NEARLY_MOBILE.fullmatch(digits) and excess:
            count = agree(f"{abs(excess)} digit[s]", abs(excess))
            if excess > 0:
                return t(f"手机号多{excess}位", f"{count} too many")
            return t(f"手机号少{-excess}位", f"{count} short")
    return ""


def advise_on_phone(table: SheetTable, row: SheetRow) -> str:
    """Say that a person can do without the phone number that is wrong, or return ""."""
    problems = (item for item in row.get("problems", ()) if not item["has_question"])
    wrong = {position for item in problems for position in item["positions"]}
    wrong -= {*row.get("masked", ())}
    for column, text in zip(table["columns"], row["cells"], strict=True):
        if column["field"] == "phone" and text and column["position"] in wrong:
            return t(
                "也可以清空该单元格，不填手机号导入。",
                "Or empty the cell to import this person without a phone.",
            )
    return ""
