"""The words of a table's headings and captions, which all steps of finding a grid consult."""

import re

from services.volunteers.imports.earlier_hours.operations import cells
from services.volunteers.imports.earlier_hours.operations.headings import (
    TIME_WORD,
    Meaning,
    read_heading,
)
from services.volunteers.imports.earlier_hours.operations.time_cells import is_clock_time
from shared.imports.layout import Heading, Layout

HOUR_KINDS = ("信用", "荣誉")  # credit hours and honorary hours
# Money and scores. This never decides: it turns a proposal into a question, or unticks it.
# Matches "交通费" (fares), "满意度" (satisfaction); not "消费维权" (consumer rights, an activity).
MONEY = re.compile(
    r"(?:[金费款补贴奖价]|满意度?|考[核评]|成绩|标准|[实应]发|报酬|奖励|误餐)(?:[(（]\w[)）])?$"
)
# Matches "总分" (total score), "系数" (factor); not "垃圾分类" (waste sorting, an activity).
SCORE = re.compile(
    r"(?:折[算合]|绩效|系数|权重|量化|评[级定比]|[总均加扣减打折计核评效]分|[算合]值)(?:[(（]\w{1,2}[)）])?$"
)
# Matches "申报时长" (self-reported hours); not "审核时长" (approved hours).
SELF_REPORTED = re.compile("[申自上填]报|申请")
# Matches "审核时长" (approved hours); not "申报时长" (self-reported hours).
APPROVED = re.compile("[认核审]定|[审复]核|核[准实]|确认|批准")


class GridEvidence:
    """The meaning of one table's headings and captions."""

    def __init__(self, layout: Layout) -> None:
        self.layout = layout
        self.meanings = {item: self._read(item) for item in layout.headings}
        captions = " ".join([layout.sheet_name, *layout.titles, *layout.notes])
        # The columns of days in an attendance sheet, whose cells are marks such as √ or 假.
        self.marked: list[Heading] = []
        # Whether the captions speak of hours, and whether they speak of counts, points or money.
        self.says_hours = bool(TIME_WORD.search(captions) or "服务时间" in captions)
        self.says_other = bool(re.search("次数|积分|人次|补[贴助]|金额|天数|分数", captions))

    def field_of(self, heading: Heading) -> str:
        return self.layout.fields.get(heading.name, "")

    def is_period(self, heading: Heading) -> bool:
        return self.meanings[heading].is_dated and not self.meanings[heading].title

    def _read(self, heading: Heading) -> Meaning:
        """Read a heading, unless a mapping gives its column a year, as in ``in_2019``."""
        year = self.layout.answers.get(f"amounts of {heading.name}")
        return read_heading((year,) if year else heading.parts)


def names_money_or_score(heading: Heading) -> bool:
    return bool(MONEY.search(heading.name) or SCORE.search(heading.name))


def is_time_of_day(text: str) -> bool:
    return is_clock_time(text) and not cells.is_amount(text)
