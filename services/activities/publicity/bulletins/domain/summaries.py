"""Fit an organiser's own summary into a bulletin, without changing its words."""

import re
from dataclasses import replace

from services.activities.publicity.bulletins.domain.facts import Turnout

_HAN = re.compile("[\u3400-\u9fff]")
_SENTENCE_END = re.compile(r"[。！？!?…；;]|\.(?!\d)")
# The end of a line that lacks its stop: a word, a number or a bracket, or a stray comma after one.
_OPEN_END = re.compile(r"(?:[\w%]|(?<![。！？!?.…])[”’》）)])[，,、]*$")
# A numbered heading such as 一、活动背景, or a line that ends in a web address.
_NO_SENTENCE = re.compile(
    r"^(?:[一二三四五六七八九十]+、|[(（][一二三四五六七八九十]+[)）])[^，,]{0,12}$|://\S+$"
)
_MAX_CLAUSE = 40  # characters


def close_sentence(line: str) -> str:
    """Give a line its closing stop, unless it has one or is no sentence.

    >>> [close_sentence(line) for line in ("为老人理发", "她说：“好！”", "一、背景", "We cut hair")]
    ['为老人理发。', '她说：“好！”', '一、背景', 'We cut hair.']
    """
    if not _OPEN_END.search(line) or _NO_SENTENCE.search(line):
        return line
    return line.rstrip("，,、") + ("。" if _HAN.search(line) else ".")


def is_clause(summary: str) -> bool:
    """Check whether a summary is a short Chinese note that can continue the first sentence.

    >>> is_clause("为老人理发、量血压"), is_clause("志愿者为老人理发。")
    (True, False)
    """
    is_one_short_line = len(summary) <= _MAX_CLAUSE and "\n" not in summary
    return is_one_short_line and bool(_HAN.search(summary)) and not _SENTENCE_END.search(summary)


def without_stated(turnout: Turnout, summary: str) -> Turnout:
    """Leave out the results that the summary states itself.

    >>> turnout = Turnout(guests=32)
    >>> [without_stated(turnout, text).guests for text in ("为32名儿童送书", "32名志愿者到场")]
    [0, 32]
    """

    def states(number: int, unit: str) -> bool:
        return bool(re.search(rf"(?<![\d.]){number} ?(?:{unit})", summary))

    people = "(?:人|名|位)(?!次?(?:巾帼)?志愿者)|people"
    return replace(
        turnout,
        guests=0 if states(turnout.guests, people) else turnout.guests,
        unnamed_learners=0 if states(turnout.learners, people) else turnout.unnamed_learners,
        learner_ids=frozenset() if states(turnout.learners, people) else turnout.learner_ids,
        goods={
            name: count
            for name, count in turnout.goods.items()
            if not (name in summary and states(count, r"[^\d人名位]"))
        },
    )
