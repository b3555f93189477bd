"""Measure the reading of a 30-page plan, as pasted text and as a Word file."""

import io
import time
from collections.abc import Callable
from contextlib import suppress
from functools import partial

import click
import docx

from services.registers.planning.plans.domain.outline import MAX_CHARACTERS, Outline, PlanUnreadable
from services.registers.planning.plans.domain.outline_files import read_file
from services.registers.planning.plans.domain.outline_reader import read_text
from tests.benchmarks.features import is_missed, row
from tests.benchmarks.publish import publish_option, report_feature

_ITEMS = 300  # of about 100 characters: 30 pages of 1,000
_ITEM = (
    "实施巾帼建功行动。围绕乡村振兴，依托妇女之家开展技能培训，帮助妇女就近就业。"
    "一是3—5月举办两期家政培训班，培训妇女不少于120人次；二是做好跟踪服务，力争就业率达到90%以上。"
)
_REPEATED = ("1", "一", "一、", "1个", "1个，", "3月", "“", "的", "a ", "1.", "年底", "妇联")


def build_lines(items: int) -> list[str]:
    lines = ["青禾县妇联2026年工作计划"]
    for at in range(items):
        if at % 20 == 0:
            lines.append(f"第{at // 20 + 1}章 巾帼行动")
        lines.append(f"{at % 20 + 1}、{_ITEM}")
    return lines


def build_word_file(lines: list[str]) -> bytes:
    """Return a file with a formatted run for every four characters, as editing leaves them."""
    document, out = docx.Document(), io.BytesIO()
    for line in lines:
        paragraph = document.add_paragraph()
        for at in range(0, len(line), 4):
            paragraph.add_run(line[at : at + 4]).font.name = "仿宋"
    document.save(out)
    return out.getvalue()


def _cpu_seconds(read: Callable[[], Outline]) -> float:
    started = time.process_time()
    with suppress(PlanUnreadable):
        read()
    return time.process_time() - started


@click.command(help=__doc__)
@publish_option
def main(publish: bool) -> None:
    lines = build_lines(_ITEMS)
    readers = {
        "30 pages of text": partial(read_text, "\n".join(lines)),
        "30 pages without line breaks": partial(read_text, "".join(lines)),
        "30 pages in a Word file": partial(read_file, build_word_file(lines)),
    }
    rows = []
    for title, read in readers.items():
        outline = read()
        if (len(outline.items), len(outline.targets)) != (_ITEMS, 3 * _ITEMS):
            raise click.ClickException(f"{title} were misread")
        rows.append(row(title, 1000 * _cpu_seconds(read), "ms", 2000))
    refusal = _cpu_seconds(partial(read_text, "\n".join(build_lines(4 * _ITEMS))))
    repeated = (words * (MAX_CHARACTERS // len(words)) for words in _REPEATED)
    slowest = max(_cpu_seconds(partial(read_text, text)) for text in repeated)
    rows += [
        row("Refusing 120 pages", 1000 * refusal, "ms", 2000),
        row("One word repeated up to the limit, slowest of 12", 1000 * slowest, "ms"),
    ]
    report_feature("plan_reading", rows, publish=publish)
    raise SystemExit(any(map(is_missed, rows)))


if __name__ == "__main__":
    main()
