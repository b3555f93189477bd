"""Recognise the options of a choice column under the spellings that offices give them.

The import applies a result of ``find_option`` silently, and has one of ``guess_option`` confirmed.
``name_key`` ignores width, case and spaces.
"""

import re
from collections.abc import Sequence

from services.registers.records.custom_registers.cases.reading import vocabulary as words
from services.registers.records.custom_registers.domain.definitions import RegisterColumn
from shared.imports.place_names import level_of, name_key, place_of, without_level
from shared.parsing.marks import read_answer

YES = "是"
NO = "否"
_QUOTES = "\"'“”‘’「」『』《》。"
# Answers to 是否需要… (is it needed?) and 是否已… (was it done?).
_REPLIES = {"需要": YES, "已": YES} | dict.fromkeys(("不需", "不需要", "不用", "无需", "未"), NO)
# Extra words that change the meaning: 未脱贫 is not 脱贫, and 疑似两癌 is not 两癌.
_NEGATION = re.compile("[未不非无否]|疑似|待|取消|退出")


def is_yes_or_no(column: RegisterColumn) -> bool:
    return {YES, NO} <= {*column["choices"]}


def find_option(text: str, column: RegisterColumn) -> str:
    """Return the option that a text certainly is, or "": “两癌” is 两癌, and 溪南 is 溪南村."""
    key = name_key(text).strip(_QUOTES)
    choices = column["choices"]
    if equal := _only([item for item in choices if name_key(item).strip(_QUOTES) == key]):
        return equal
    if is_yes_or_no(column):
        # ``unify`` replaces synonyms and drops 是否 or 已, so 是否还清 and 已结清 both become 还清.
        subject = words.unify(words.subject_of(column["name"]))
        if words.unify(key) == subject:  # 已结清 under 是否还清
            return YES
        if words.unify(re.sub("^[未不无非]", "", key)) == subject:
            return NO
        if (is_yes := read_answer(key).certain) is not None:
            return YES if is_yes else NO
        return _REPLIES.get(key, "")
    # An option is a place if it ends in a level such as 村. ``place_of`` drops a final 妇联, and
    # ``without_level`` drops the level.
    places = (item for item in choices if level_of(item))
    return _only([p for p in places if place_of(key) in (place_of(p), without_level(place_of(p)))])


def guess_option(text: str, column: RegisterColumn) -> str:
    """Return the only option that a text shortens or extends, as 单亲 does 单亲母亲, or ""."""
    key = name_key(text).strip(_QUOTES)
    similar = []
    for choice in column["choices"]:
        short, long = sorted((key, name_key(choice)), key=len)
        if len(short) > 1 and short in long and not _NEGATION.search(long.replace(short, "")):
            similar.append(choice)
    return _only(similar)


def _only(choices: Sequence[str]) -> str:
    return choices[0] if len(choices) == 1 else ""
