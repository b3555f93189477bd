"""Give each row one real person's name, or else a question about its name cell.

    王秀英、李桂兰      two rows, if the field allows lists
    王芳（队长）        王芳, without her role (team leader)
    王芳：13800138000   王芳, with the number as her phone
    杨丽（已退出）      a question, because of the remark (has left)
    暂缺                a question, because it names nobody (vacant)

A name that the uploader has confirmed comes back in quotation marks, and is taken as written.
"""

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from copy import copy
from dataclasses import replace

from shared.imports.choices import SKIP, Choices
from shared.imports.columns import Column, has_text
from shared.imports.layout import Layout
from shared.imports.mapping import FieldMap
from shared.imports.masking import mask_ids, mask_secret
from shared.imports.questions import Option, Question, Tick, answer
from shared.imports.quoting import OPENING, quote
from shared.imports.reading.name_cells import (
    ROLE,
    is_plain_name,
    names_nobody,
    split_names,
    split_phone,
    split_remark,
)
from shared.imports.reading.void_values import Verdict, find_subject, judge_text
from shared.imports.rows import Row, Share
from shared.parsing.cells import strip_list_marker
from shared.refusal import Invalid

_UNINFORMATIVE_REMARKS = ("男", "女", "队员")
_TRIMMING_KEY = "remarks after names"
_SPLITTING_KEY = "several names"
# A remark that tells namesakes apart: 大 (the elder), 2, 红星村.
_DISTINCTION = re.compile(r"[大小老甲乙A-Z]|\d{1,4}|.+[村组区]")
# A row that fills one of these fields is about one person, and is not split among several.
_PERSONAL = ("number", "identity_number", "phone", "birth_date", "workplace", "volunteer_id")


class NotAName(Invalid):
    zh = "这不像一个人的真实姓名。请改正，或跳过该行。"
    en = "This does not look like a person's full name. Correct it or skip the row."


class SeveralNames(Invalid):
    zh = "一个单元格里写了几个人。请确认是否分别导入，或改为每人一行。"
    en = "This cell names several people. Confirm that each is to be imported, or give each a row."


class NameWithRemark(Invalid):
    zh = "姓名后面带有备注，请确认此人的姓名。"
    en = "A remark follows this name. Confirm the name."


def split_rows(rows: Iterable[Row], layout: Layout, columns: Sequence[Column]) -> Iterator[Row]:
    """Yield the rows, each with one name in each name column or else with a question."""
    if layout.is_verbatim:
        return iter(rows)
    for column in (column for column in columns if column.names_person):
        headings = layout.headings_of(column.name)
        if len(headings) == 1 or (headings and layout.is_mapped):
            rows = _NameColumn(layout, column, columns).read(rows)
    return iter(rows)


class _NameColumn:
    """A reader of one column of names, which trims, splits or questions each row's cell."""

    def __init__(self, layout: Layout, column: Column, columns: Sequence[Column]) -> None:
        self._layout = layout
        self._column = column
        self._subject = find_subject(columns)
        heading = layout.headings_of(column.name)[0]
        self._heading = heading.name
        self._personal_headings = [
            name for name, field in layout.fields.items() if field in _PERSONAL
        ]
        is_own_name = column.name == "name"  # and not, for example, a guardian's
        self._saves_remarks = is_own_name and any(other.is_remark for other in columns)

        # Accepting the phone split stores this key in ``confirmed``, and declining in ``answers``.
        self._phone_key = f"{heading.label} (1…)"
        has_phone_field = is_own_name and any(other.name == "phone" for other in columns)
        is_declined = self._phone_key in layout.answers
        self._takes_phones = has_phone_field and not (layout.is_mapped or is_declined)
        self._map_with_phone: FieldMap | None = None

        self._trimmed: dict[str, str] = {}
        # 王芳（大） beside 王芳（小） may be two people, so 王芳 has two spellings.
        self._spelling_counts = Counter(
            split_remark(text)[0] for text in set(layout.texts(heading))
        )

    def read(self, rows: Iterable[Row]) -> Iterator[Row]:
        for row in map(self._take_phone, rows):
            if self._saves_remarks and (remark := split_remark(self._written_name(row))[1]):
                row.name_remark = "" if remark in _UNINFORMATIVE_REMARKS else remark
            text = self._corrected_name(row)
            if is_plain_name(text) or text.startswith(OPENING):
                yield row
            elif len(names := split_names(text)) < 2 or names_nobody(text):
                yield self._check_single_name(row)
            elif self._can_name_several(row):
                yield from self._split(row, names)
            else:
                yield self._ask(row, SeveralNames)
        if self._trimmed:
            self._report_trimming()

    def _written_name(self, row: Row) -> str:
        """Return the name, which a mapping may build from several cells or a piece of one."""
        return row.field_map.source_text(self._column.name, row.cells)

    def _corrected_name(self, row: Row) -> str:
        """Return the name after any replacement that the uploader chose."""
        return row.field_map.replace(self._column.name, self._written_name(row))

    def _take_phone(self, row: Row) -> Row:
        """Move a phone from the name's cell to the phone field, unless the row gives another."""
        if not self._takes_phones:
            return row
        field_map = row.field_map
        name, phone = split_phone(field_map.replace("name", row.cells[self._heading]))
        if not phone or field_map.text("phone", row.cells) not in ("", phone):
            return row
        if not self._map_with_phone:  # the first such row
            self._map_with_phone = replace(field_map, stated=field_map.stated | {"phone"})
            self._offer_phone_split(f"{name} {mask_secret(phone)}")
        row.cells = row.cells | {self._heading: name}
        row.stated = {**row.stated, "phone": phone}
        row.field_map = self._map_with_phone
        return row

    def _offer_phone_split(self, example: str) -> None:
        if self._phone_key not in self._layout.choices.confirmed:
            on = Choices(confirmed={self._phone_key: "phone"})
            off = Choices(answers={self._phone_key: SKIP})
            tick = Tick(f"{example} → 姓名和电话", f"{example} → name and phone", on, off)
            self._layout.offers.append(tick)

    def _can_name_several(self, row: Row) -> bool:
        if self._layout.is_mapped or not self._column.lists_people:
            return False
        return not any(has_text(row.cells[name]) for name in self._personal_headings)

    def _split(self, row: Row, names: Sequence[str]) -> Iterator[Row]:
        """Yield a row per name. Ask first if that would create people, rather than look them up."""
        if not (self._column.identifies or _SPLITTING_KEY in self._layout.answers):
            error = SeveralNames(field=self._column.name)
            row.doubt(error.asking(_ask_to_split(names)), (self._heading,))
            yield row
            return
        for position, name in enumerate(names):
            single = copy(row)
            single.cells = row.cells | {self._heading: name.rstrip("。")}
            single.share = Share(position, len(names))
            yield self._check_single_name(self._take_phone(single))

    def _check_single_name(self, row: Row) -> Row:
        """Trim a list number or a role from a name, and ask about any other remark."""
        column = self._column
        text = self._corrected_name(row)
        if not has_text(text) or text.startswith(OPENING):
            return row
        if names_nobody(text):
            # Leave one of several names to the look-up, whose question can skip that name alone.
            is_left_to_look_up = column.identifies and row.share.people > 1
            return row if is_left_to_look_up else self._ask(row, NotAName)
        name, remark = split_remark(strip_list_marker(text))
        if name == text:
            return row
        may_have_namesake = self._spelling_counts[name] > 1
        if column.keeps_distinctions and (may_have_namesake or _DISTINCTION.fullmatch(remark)):
            return row
        is_harmless = not remark or (ROLE.fullmatch(remark) and not may_have_namesake)
        is_whole_cell = self._written_name(row) == row.cells[self._heading]
        is_trimming_declined = _TRIMMING_KEY in self._layout.answers
        if is_harmless and is_whole_cell and not is_trimming_declined:
            self._trimmed[text] = name
            row.cells = row.cells | {self._heading: name}
            return row
        return self._ask(row, NameWithRemark, trimmed_name=name)

    def _ask(self, row: Row, error: type[Invalid], trimmed_name: str = "") -> Row:
        """Hold back a row. Its question quotes the cell, so one with an ID number gets none."""
        text = self._written_name(row)
        questions = (
            [self._build_question(row, text, trimmed_name)] if mask_ids(text) == text else []
        )
        row.doubt(error(field=self._column.name).asking(*questions), (self._heading,))
        return row

    def _build_question(self, row: Row, text: str, trimmed_name: str) -> Question:
        """Put the likeliest answer first, as the button for a whole ``group`` picks that one."""
        field = self._column.name
        options = [Option("跳过该行", "Skip the row", Choices(rows={row.reference: SKIP}))]
        group = "都跳过", "Skip them all"
        if trimmed_name:
            trim = Option(trimmed_name, trimmed_name, Choices(values={field: {text: trimmed_name}}))
            remark = text.partition(trimmed_name)[2]
            if judge_text(remark, self._subject) >= Verdict.DOUBTFUL:  # as for 已退出 (has left)
                options.append(trim)
            else:
                options.insert(0, trim)
                group = "都去掉备注", "Drop every remark"
        if not trimmed_name or self._column.keeps_distinctions:
            as_written = Choices(values={field: {text: quote(text)}})
            options.append(Option("是一个人的姓名", "It is one person's name", as_written))
        key = f"{field} in {row.reference} ({row.share.position + 1})"
        zh = f"{row.location:zh}的“{text[:40]}”应如何导入？"
        en = f"How should “{text[:40]}” in row {row.location} be imported?"
        return Question(key, zh, en, options, group=group)

    def _report_trimming(self) -> None:
        pairs = [f"{text} → {name}" for text, name in self._trimmed.items()]
        examples = "; ".join(pairs[:3]) + " …" * (len(pairs) > 3)
        zh = f"只保留姓名：{examples}"
        en = f"Names only: {examples}"
        if self._saves_remarks:
            zh += "（职务等记入备注）"
            en += " (a role goes into the note)"
        self._layout.assumptions[_TRIMMING_KEY] = zh, en


def _ask_to_split(names: Sequence[str]) -> Question:
    listed = " + ".join(names[:5])
    zh = f"{listed}：一格中的几个姓名各是一人吗？"
    en = f"{listed}: is each name one person?"
    return Question(
        _SPLITTING_KEY, zh, en, [answer(_SPLITTING_KEY, "split", "是，分别导入", "Yes")]
    )
