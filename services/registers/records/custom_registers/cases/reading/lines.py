"""Find the lines of a register's sheet that look like rows but are none.

A register need not require any column, so a signature or a bare total would be a valid row.

Examples are "填表人：王芳" below the table, or a line with only 1300 below the amounts 500 and 800.
The first is skipped, and the user is asked about the second. A line that the user chose to keep is
left alone.
"""

import re
from collections.abc import Mapping, Sequence
from decimal import Decimal

from shared.imports.choices import KEEP
from shared.imports.columns import has_text
from shared.imports.headings import is_serial_heading
from shared.imports.layout import Heading, Layout
from shared.imports.reading.lines import NOTE_ROW
from shared.parsing.amounts import amount_in
from shared.spreadsheets import Line

_COLUMN_NUMBERS = ("栏次行", "column numbers")
# The start of a closing line: 填表人, 分管领导： or 以上合计1300元.
_SIGNER = re.compile(
    r"(?:[填制][表报]人?|[审复][核批]人?|经[办手]人|(?:单位|部门)负责人|(?:分管|主管|主要)领导)(?:$|[:：])"
    r"|[^:：\d]{0,8}(?:领导|[责放明督收]人|主[席任]|书记|单位|会计|出纳|[签盖公][字名章]\W?|日期)[:：]"
    r"|(?:以上|本[页表]|全年)[合总共]计?\W?[¥￥]?\d"
)
# A label for a total: 全镇, 总金额 or 汇总.
_WHOLE = re.compile("全[镇乡县区市村街]道?|总[金人户]?[额数量]|[汇加]总")
# A number with at most a short unit: 1300 or 共12户.
_COUNT = re.compile(r"共?[¥￥]?[\d.,]+\D{0,3}")


def skip_form_lines(layout: Layout) -> None:
    """Leave out a statistical form's 甲, 乙, 1, 2 under the header, and signatures at the end."""
    skipped = {}
    for line in layout.data[:1]:
        texts = [text.strip("()（）") for text in line.cells if text]
        numbers = [text for text in texts if text not in ("甲", "乙", "丙", "丁", "栏次")]
        # Require a label such as 甲, and otherwise exactly 1, 2, 3 and so on. Numbers alone could
        # be a record.
        if texts != numbers and numbers == [str(n) for n in range(1, len(numbers) + 1)] != []:
            skipped[line.number] = _COLUMN_NUMBERS
    for line in reversed(layout.data):
        if not _SIGNER.match("".join(next(filter(has_text, line.cells), "").split())):
            break
        skipped[line.number] = NOTE_ROW
    layout.skipped |= {n: reason for n, reason in skipped.items() if not _is_kept(layout, n)}
    layout.data = [line for line in layout.data if line.number not in layout.skipped]


def doubt_bare_totals(layout: Layout, units: Mapping[Heading, str]) -> None:
    """Flag unnamed lines whose amount is the sum of all lines, or of the group just above.

    ``units`` gives the unit of each column that the register adds up.
    """
    # The lower lines of a merged cell look unnamed, since only its top line has the text.
    merged = {
        number
        for heading in layout.headings
        for merge in layout.merges_in(heading)
        for number in range(merge.top + 1, merge.bottom + 1)
    }
    bare = {line.number for line in layout.data if _names_nothing(layout, line)} - merged
    if not bare or len(bare) == len(layout.data):
        return
    details = [line for line in layout.data if line.number not in bare]
    for heading, unit in units.items():
        whole = _add_up(details, heading, unit)
        group: list[Line] = []
        for line in layout.data:
            if line.number not in bare:
                group.append(line)
                continue
            amount = amount_in(heading.text_in(line), unit)
            is_sum = amount and amount in (whole, _add_up(group, heading, unit))
            if is_sum and not _is_kept(layout, line.number):
                layout.possible_totals.add(line.number)
            group = []


def _names_nothing(layout: Layout, line: Line) -> bool:
    """Check for a label such as 全镇 near the start, or for only numbers and no serial number."""
    texts = [text for text in line.cells if text and has_text(text)]
    if any(_WHOLE.fullmatch(text) for text in texts[:2]):
        return True
    if not all(map(_COUNT.fullmatch, texts)):
        return False
    serials = (heading for heading in layout.headings[:1] if is_serial_heading(heading.name))
    return not any(heading.text_in(line) for heading in serials)


def _add_up(lines: Sequence[Line], heading: Heading, unit: str) -> Decimal | None:
    """Return the sum of at least two amounts."""
    amounts = [*filter(None, (amount_in(heading.text_in(line), unit) for line in lines))]
    return sum(amounts, Decimal(0)) if amounts[1:] else None


def _is_kept(layout: Layout, number: int) -> bool:
    return layout.choices.rows.get(layout.reference(number)) == KEEP
