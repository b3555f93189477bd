"""Ask what the points of a time bank are worth. They become hours only by the office's answer.

Some offices count points (积分) instead of hours. The rate is the points for one hour: at 10, a
balance of 30 points becomes 3 hours of time credits in the volunteer's wallet. RATE and SERVICE are
the keys of two questions. The second asks whether the points also count as hours served.
"""

import re
from decimal import Decimal

from services.volunteers.imports.earlier_hours.operations.reading.bank_model import Bank
from shared.imports.choices import SKIP, Choices
from shared.imports.columns import normalise_code
from shared.imports.layout import Layout
from shared.imports.questions import Option, Question, answer
from shared.parsing.numbers import number_in

RATE = "points for one hour"
SERVICE = "balance as service"
WALLET_ONLY = "wallet only"
ALSO_SERVED = "also served"
_LEFT_OUT = "left out"
_POINTS = r"(\d{1,4}(?:\.\d+)?)[个枚]?(?:积?分(?!钟)|点|\w{0,2}币)"
_HOUR = r"(?<![\d.])(?:每|[1一]个?)小时"
# Matches "每小时10分" (10 points an hour) and "10积分折1小时" (10 points make an hour).
_NOTED_RATE = re.compile(rf"{_HOUR}\D{{0,6}}?{_POINTS}|{_POINTS}[^\d,;。]{{1,4}}?{_HOUR}")


def apply_rate(layout: Layout, bank: Bank) -> bool:
    """Apply the answers, and return whether the points are carried over."""
    typed = re.sub("积?分|个", "", layout.answers.get(RATE, ""))
    bank.points_per_hour = number_in(typed) or None
    return bank.points_per_hour is not None


def offer_rate(layout: Layout, names: str, own_rate: Decimal | None) -> None:
    """Propose to leave out points that stand beside the hours.

    ``names`` quotes the columns of points. ``own_rate`` is the rate that the rows imply, if any.
    """
    if layout.answers.get(RATE) == _LEFT_OUT:
        return
    options = [
        answer(RATE, _LEFT_OUT, "不结转，只导入服务时长", "No: import only the hours served")
    ]
    rates = dict.fromkeys([*_noted_rates(layout), *([f"{own_rate:f}"] if own_rate else [])])
    rates |= dict.fromkeys(["1"] if "时间币" in names else [])
    options += (answer(RATE, rate, *_word_rate(rate)) for rate in rates)
    zh = f"“{names}”是积分。要折成时间币结转吗？其他比例请填写每小时的积分数。"
    en = f"“{names}” holds points. Carry them over? For another rate, type the points of one hour."
    layout.propose(Question(RATE, zh, en, options, ("answers", RATE)))


def ask_for_rate(layout: Layout, names: str) -> None:
    """Ask about a table that has only points. They may include bonuses, which are no service."""
    options = []
    for rate in _noted_rates(layout):
        zh, en = _word_rate(rate)
        only = Choices(answers={RATE: rate, SERVICE: WALLET_ONLY})
        also = Choices(answers={RATE: rate, SERVICE: ALSO_SERVED})
        options.append(Option(f"{zh}，不计服务时长", f"{en}, and count no service", only))
        options.append(Option(f"{zh}，并计入服务时长", f"{en}, and count it as service", also))
    options.append(Option("不导入此表", "Leave this table out", Choices(sheets={layout.key: SKIP})))
    zh = f"“{names}”是积分，不是时长。多少积分折合 1 小时？"
    en = f"“{names}” holds points, not hours. How many points are one hour?"
    layout.ask(Question(RATE, zh, en, options, ("answers", RATE)))


def _noted_rates(layout: Layout) -> list[str]:
    """Find 10 in a title or note such as 每服务1小时积10分."""
    text = normalise_code(";".join([*layout.titles, *layout.notes])).replace(" ", "")
    rates = (first or second for first, second in _NOTED_RATE.findall(text))
    return [rate for rate in dict.fromkeys(rates) if Decimal(rate)]


def _word_rate(rate: str) -> tuple[str, str]:
    return f"按 {rate} 积分折 1 小时结转余额", f"Carry the balance over at {rate} to the hour"
