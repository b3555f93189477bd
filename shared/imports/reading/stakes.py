"""Judge whether prose that reading did not use could change the result.

Only such prose is asked about. Any other note, title or remark is shown, and blocks nothing.

>>> mentions_period("3月8日至20日"), mentions_period("请于3月25日前上报")  # a filing deadline
(True, False)
>>> speaks_against_rows("本表作废", Subject.MEMBER)  # this table is void
True
>>> speaks_against_rows("请勿重复填报", Subject.MEMBER)  # please do not report anyone twice
False
"""

import re

from shared.imports.reading.void_values import Subject, Verdict, judge_text
from shared.parsing.days_in_text import DAYS_IN_TEXT, MONTHS_IN_TEXT, write_in_digits
from shared.parsing.personal_numbers import hide_personal_numbers
from shared.parsing.weekdays import WEEKDAYS_IN_TEXT

_CLAUSE_END = re.compile(r"[，,；;。！!（）()\n]|\s{2,}")
_ITEM_NUMBER = re.compile(r"(?:^|(?<=[:：]))\s*\d[.．](?!\d+[-~至—])")
_PERIOD = re.compile(f"{DAYS_IN_TEXT}|{MONTHS_IN_TEXT}|{WEEKDAYS_IN_TEXT}|[上下]半年")
_YEAR = re.compile(r"\d{4} ?年度?(?! ?\d| ?[上下]半年)")
# A date of the paperwork: when the form was filled in, is due or is on display, or an example.
# The date of a regulation is one too.
_PAPERWORK = re.compile(
    "(?:填[表报写]|制表|[上申]报|报送|打印|审核|更新|统计)(?:日期|时间)|^日期[:：]|截止|公示"
    "|前.{0,15}(?:报(?!名)|[交送发]|反[馈映])|格式|(?:^|例)如|更新$|施行|印发"
)
# An instruction or a condition, which says nothing of the rows as they are.
_INSTRUCTION = re.compile("请(?!假)|[须需应]|不得|严禁|务必|^[如若凡]|否则|涂改|(?<!志愿)者")
# A limit, whose 每天 (each day) names no days: 每天最多8小时.
_LIMIT = re.compile("最[多少]|至[多少]|超过|[少低]于")
# A number, a duration, a count or a frequency: 2, 半天 (half a day), 两次 (twice), 每天 (daily).
_QUANTITY = re.compile(
    r"\d|[一二两三四五六七八九十半双多各]个?半?(?:[天日次回趟场班周月倍晚]|小时|钟头|分钟)|[全整]天"
    r"|每(?!位)|\b(?:each|every|per|daily|weekly|monthly|twice|hours?|minutes?)\b",
    re.I,
)
# Somebody else served: 实为孙丽萍 (it was really 孙丽萍), 替婆婆 (for her mother-in-law).
_STAND_IN = re.compile("实为|替|[来去]的$|(?<!时)代(?![表办购缴])")
_MAX_READ = 500


def split_clauses(text: str) -> list[str]:
    """Split a text at its punctuation, and drop the numbers of a list's items."""
    clauses = (_ITEM_NUMBER.sub("", part).strip() for part in _CLAUSE_END.split(text[:_MAX_READ]))
    return [clause for clause in clauses if clause]


def mentions_period(text: str, *, counts_years: bool = False) -> bool:
    """Check for a date, period or weekday that is not about the paperwork."""
    for clause in split_clauses(hide_personal_numbers(text)):
        written = write_in_digits(clause.casefold())
        if not counts_years:
            written = _YEAR.sub(" ", written)
        if _PERIOD.search(written) and not (_PAPERWORK.search(clause) or _LIMIT.search(clause)):
            return True
    return False


def speaks_against_rows(text: str, subject: Subject) -> bool:
    """Check for a statement that rows may not count. An instruction is no statement."""
    verdicts = ((clause, judge_text(clause, subject)) for clause in split_clauses(text))
    return any(
        verdict >= Verdict.DOUBTFUL and not _INSTRUCTION.search(clause)
        for clause, verdict in verdicts
    )


def states_quantity(text: str) -> bool:
    return bool(_QUANTITY.search(hide_personal_numbers(text)))  # a phone is no quantity


def may_reassign_service(text: str) -> bool:
    """Check whether a remark may give a service to another person or day."""
    return bool(_STAND_IN.search(text)) or mentions_period(text)
