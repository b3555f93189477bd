"""Locate a table's header, which may have several lines, and name its columns.

An upper heading may span several columns. With 监护人 (guardian) above 姓名 and 电话, the first
column's parts are ("监护人", "姓名") and its name is 监护人姓名. A line of a form, such as
填报单位：青山镇 (reporting office), stands above the table and is no part of its header.
"""

import re
from collections import defaultdict
from collections.abc import Callable, Sequence
from itertools import pairwise
from typing import NamedTuple

from shared.imports.headings import is_serial_heading
from shared.imports.layout import Heading
from shared.imports.reading.line_texts import is_total
from shared.imports.units import is_unit
from shared.parsing.date_forms import LONE_YEAR, QUARTER
from shared.spreadsheets import Merge, Sheet
from shared.spreadsheets.columns import unique_name

_SEARCHED_LINES = 50
_MAX_LINES = 5
_MAX_GROUP_LENGTH = 16
_NUMBER = re.compile(r"[\d\s.,:/+-]+")
# A period under the title: （2026年上半年）, 2026年第一季度.
_SUBTITLE = re.compile(rf"[(（].*(?:\d{{4}}|季度|半年).*[)）]|{LONE_YEAR}{QUARTER}")
# An upper heading for a relative or contact: 监护人信息 (guardian), 配偶 (spouse).
_OTHER_PERSON = re.compile(r"(?:监护人|家长|紧急联系人|配偶|推荐人|父亲|母亲)(?:信息|情况)?")
# An upper heading for any one person: 留守儿童基本情况, 爱心妈妈, but not 基本情况 alone.
_PERSON_GROUP = re.compile(
    r"(?:.{0,4}儿童|学生|本人|户主|(?:家庭)?成员.?|.{0,2}监护人|家长|配偶|父亲|母亲"
    r"|.{0,4}(?:妈妈|志愿者|对象|干部|联系人|保险人|受益人|帮扶[人者]|结对人|责任人|爱心人士))"
    r"(?:基本)?(?:信息|情况)?"
)

Parts = tuple[str, ...]


class Header(NamedTuple):
    """The indexes of a header's first and last lines."""

    first: int
    last: int


class HeaderFinder:
    """Finds headers in one sheet. ``field_of`` returns the field of a known heading."""

    def __init__(self, sheet: Sheet, field_of: Callable[[str], str | None]) -> None:
        self._lines = sheet.lines
        self._field_of = field_of
        # Merged ranges by top row number (as in Excel, not an index into the lines) and column.
        self._merges: dict[int, dict[int, Merge]] = defaultdict(dict)
        for merge in sheet.merged:
            self._merges[merge.top][merge.left] = merge

    def first_header(self) -> Header:
        """Return the header of the sheet's first table, usually the line with most known fields."""
        widths = [len(set(line.cells) - {""}) for line in self._lines[:_SEARCHED_LINES]]
        fallback = self._find_first_wide_line(widths)
        # The labels of a form above the table can look like headings, so rule their lines out.
        forms = {*filter(self._is_form, range(len(widths)))}
        captions = (index for index in range(fallback) if widths[index] == 1)  # 金额单位：元
        forms.update(index for index in captions if _has_blanks(self._lines[index].cells))

        best = self._find_best_match(len(widths), forms) or Header(fallback, fallback)
        # The best match may head a later table that has more columns than the first.
        for index in range(best.first):
            if index not in forms and self.is_header(index):
                return self.extend(Header(index, index), floor=0)
        return self.extend(best, floor=0)

    def _find_first_wide_line(self, widths: Sequence[int]) -> int:
        """Return the index of the line to take for the header if no heading is known.

        It is the first line that is more than half as full as the fullest, and if possible is not
        a form's line such as 填报单位：青山镇妇联, 单位：元.
        """
        wide = [index for index, width in enumerate(widths) if 2 * width > max(widths)]
        for index in wide:
            if not _has_blanks(self._lines[index].cells):
                return index
        return min(wide, default=0)

    def _find_best_match(self, line_count: int, excluded: set[int]) -> Header | None:
        """Return the first line or pair of lines with most known fields. One line wins a tie."""
        best = None
        best_score = (0, False)
        for first in range(line_count):
            for last in range(first, min(first + 2, len(self._lines))):
                if first in excluded or last in excluded:
                    continue
                header = Header(first, last)
                field_count = len(self.fields_in(header))
                score = (field_count, first == last)
                if field_count and score > best_score:
                    best = header
                    best_score = score
        return best

    def _is_form(self, index: int) -> bool:
        """Check for labels and their values in turn, shortly above a header of other fields.

        An example is 活动名称 | 义诊 | 日期 | 3月5日 above 姓名 | 时长. The two lines may share
        only the phone, since a form may give its contact's.
        """
        cells = self._lines[index].cells
        own = self.fields_in(Header(index, index))
        texts = [text for text in cells if text]
        if not own or "name" in own or len(texts) % 2 or any(map(self._field_of, texts[1::2])):
            return False
        return any(
            self.is_header(at) and "name" in self.fields_in(Header(at, at))
            for at in range(index + 1, len(self._lines))[:_MAX_LINES]
            if any(self._lines[at].cells[: cells.index(texts[0]) + 1])
            and own.isdisjoint(self.fields_in(Header(at, at)) - {"phone"})
        )

    def titles(self) -> list[str]:
        """Return the names of the first table's columns that have a heading."""
        return [self._name(parts) for parts in self.parts(self.first_header()) if parts]

    def is_header(self, index: int) -> bool:
        """Check for known headings of two fields, which are most cells if the line has numbers."""
        texts = [text for text in self._lines[index].cells if text]
        fields = [field for field in map(self._field_of, texts) if field]
        has_data = any(_NUMBER.fullmatch(text) and not self._field_of(text) for text in texts)
        return len(set(fields)) > 1 and (2 * len(fields) > len(texts) or not has_data)

    def is_record_under(self, header: Header, index: int) -> bool:
        """Check for a record that lists headings, such as the details that a person lacks."""
        line = self._lines[index]
        key = self._key_position(header)
        if line.number > self._lines[index - 1].number + 1 or not any(line.cells[key : key + 1]):
            return False
        key_field = self._field_of(self._name(self.parts(header)[key]))
        is_unknown = not self._field_of(line.cells[key])
        return is_unknown and key_field not in self.fields_in(Header(index, index))

    def fields_in(self, header: Header) -> set[str]:
        names = map(self._name, self.parts(header))
        return {field for field in map(self._field_of, names) if field}

    def extend(self, header: Header, floor: int) -> Header:
        """Add the lines of groups above, not before ``floor``, and of subheadings below."""
        first, last = header
        while last - first + 1 < _MAX_LINES:
            if last + 1 < len(self._lines) and self._continues(Header(first, last)):
                last += 1
            elif first > floor and self._has_groups_above(Header(first, last)):
                first -= 1
            else:
                break
        return Header(first, last)

    def parts(self, header: Header) -> list[Parts]:
        """Return each column's texts from the top. A group's text is in all of its columns."""
        lines = self._lines[header.first : header.last + 1]
        width = max(len(line.cells) for line in lines)
        grid = [line.cells + [""] * (width - len(line.cells)) for line in lines]
        columns: list[Parts] = [()] * width
        for depth, line in enumerate(lines):
            group = ""
            end = -1
            parent = columns[0]
            for position, text in enumerate(grid[depth]):
                has_subheading = any(cells[position] for cells in grid[depth + 1 :])
                if text:
                    merge = self._merges[line.number].get(position)
                    group = text
                    parent = columns[position]
                    if merge:
                        end = merge.right
                    elif has_subheading:
                        end = width  # without a merge, the group runs on until the next text
                    else:
                        end = position
                # A blank cell joins the group on its left only under the same upper headings.
                elif position <= end and has_subheading and columns[position] == parent:
                    columns[position] += (group,)
                if text and text not in columns[position][-1:]:
                    columns[position] += (text,)
        return columns

    def headings(self, parts: Sequence[Parts], positions: range) -> list[Heading]:
        headings: dict[str, Heading] = {}
        for position in positions:
            own = parts[position] if position < len(parts) else ()
            is_alone = sum(other[:1] == own[:1] for other in parts) == 1
            name = unique_name(self._name(own, is_alone=is_alone), position, headings)
            headings[name] = Heading(name, position, own)
        return list(headings.values())

    def _name(self, parts: Parts, *, is_alone: bool = False) -> str:
        """Choose one name: 监护人 over 姓名 is 监护人姓名, and 联系方式 over 手机号 is 手机号."""
        if len(parts) < 2:
            return "".join(parts)
        *_, group, last = parts
        if is_unit(last):
            return f"{group}({last.strip('()（）')})"
        if self._field_of(group + last) or _OTHER_PERSON.fullmatch(group):
            return group + last
        is_remark = is_alone and last[0] in "(（" and self._field_of(group)
        return group if is_remark else last

    def _key_position(self, header: Header) -> int:
        """Return the position of the first known heading, or else of the first of any."""
        names = [self._name(parts) for parts in self.parts(header)]
        known = (position for position, name in enumerate(names) if self._field_of(name))
        return next(known, next((position for position, name in enumerate(names) if name), 0))

    def _continues(self, header: Header) -> bool:
        """Check whether the next line holds subheadings or units."""
        lines = self._lines[header.first : header.last + 1]
        line = self._lines[header.last + 1]
        merges = [merge for item in lines for merge in self._merges[item.number].values()]
        texts = [text for text in line.cells if text]
        # Records fill the first known column or one before it. Subheadings leave those empty.
        starts_like_record = any(line.cells[: self._key_position(header) + 1])
        if any(merge.bottom >= line.number for merge in merges):
            # A heading may be merged down into a total or a record: 总合计 | | 12 | 84.
            return not (starts_like_record and _has_amounts(texts))
        if starts_like_record or not texts:
            return False
        is_repeated = len(texts) > 1 == len(set(texts)) and self._field_of(texts[0])
        if is_repeated or all(map(is_unit, texts)):  # such as 时长 under each month
            return True
        above = lines[-1].cells + [""] * len(line.cells)
        is_under_group = any(text and not above[at] for at, text in enumerate(line.cells))
        return is_under_group and len(texts) > 1 and _are_labels(texts)

    def _has_groups_above(self, header: Header) -> bool:
        """Check whether the line above groups columns, and is not a title or a form's blanks."""
        line = self._lines[header.first - 1]
        top = self._lines[header.first]
        merges = self._merges[line.number].values()
        texts = [text for text in line.cells if text]
        if any(merge.bottom >= top.number for merge in merges):
            return True
        people = set(filter(_PERSON_GROUP.fullmatch, texts))
        heads_serials = texts[1:] and is_serial_heading(line.cells[0]) and not any(top.cells[:1])
        if line.number + 1 == top.number and (len(people) > 1 or heads_serials):
            return True
        if line.number + 1 != top.number or any(line.cells[: self._key_position(header) + 1]):
            return False
        is_title = any(len(text) > _MAX_GROUP_LENGTH or {*text} & {*":："} for text in texts)
        is_title |= len(texts) == 1 and bool(_SUBTITLE.fullmatch(texts[0]))
        return not is_title and (len(texts) > 1 or bool(merges))


def _has_blanks(cells: Sequence[str]) -> bool:
    """Check whether a line starts with a form's label, such as 填报单位： or 日期：."""
    first = next(filter(None, cells), "")
    return bool(re.match(r"[^:：]{0,8}(?:单位|人|日期|时间)[^:：]{0,4}[:：]", first))


def _has_amounts(texts: Sequence[str]) -> bool:
    """Check for amounts. After the label of a total, a number that looks like a year is one."""
    is_total_row = is_total(texts[0]) and all(map(_NUMBER.fullmatch, texts[1:]))
    return not _are_labels(texts) or (is_total_row and len(texts) > 1)


def _are_labels(texts: Sequence[str]) -> bool:
    """Check that a line has no amounts. Months or years in a run are labels.

    A run may restart at 1, as 11, 12, 1, 2 does. It needs four numbers unless they are as long as
    years, so 1, 2, 3 alone are amounts. Decimals are labels only in the form 2025.3.
    """
    numbers = [text for text in texts if re.fullmatch(r"\d+(?:\.\d+)?", text)]
    if not all(number.isdecimal() and len(number) <= 6 for number in numbers):
        return all(re.fullmatch(r"\d{4}\.\d\d?", number) for number in numbers)
    is_run = all(int(b) in (int(a) + 1, 1) for a, b in pairwise(numbers))
    return not numbers or (is_run and (len(numbers) > 3 or len(numbers[0]) > 3))
