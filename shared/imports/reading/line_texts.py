"""Recognise the texts of lines that are no records: totals, signatures and the labels of a form."""

import re
from collections.abc import Sequence

# A quick test, as every cell is checked.
TOTAL_WORD = re.compile("[计总共均最]|total|sum|average", re.I)
# A certain label of a total: 合计, "总计：35", 平均 (average), but not 会计 (accountant).
PLAIN_TOTAL = re.compile(
    r"([合总小共]\s*计|总人?数|总时长|(sub|grand )?totals?\b|sum\b)\s*([:：\d(（].*)?"
    r"|([平人]均|最[高低])(值|数|时长)?[:：]?|average",
    re.I,
)
# Less certain labels: "累计：120" (cumulative), 共12人 (12 people in all).
_TOTAL_OPENING = re.compile(r"(累计|汇总)\s*([:：\d(（].*)?|共\s*\d+\s*[人户名条场].{0,20}")
# The word for total, alone or with its scope: 小计, 3月合计 (total for March), but not 王芳合计.
TOTAL_CELL = re.compile(r"(\d{4}年度?|\d\d?月|个人|本[页月年]|全年)?\s*[合总小]\s*计[:：]?")
# Anything short that ends in such a word: 王芳合计, 红星村小计, 全年累计.
TOTAL_ENDING = re.compile(
    r"(.{1,12}[合总小]\s*计|(\d{4}年度?|[个本]人|本[页月年]|全年|以上)?([累共]计|汇总))[:：]?"
)
# A signature or the start of a note: 填表人：王芳, 单位（盖章）, 负责人签名, "注：…".
# 万人签名 (a signature campaign) does not match.
_SIGNATURE = re.compile(
    r"(?:[填制]表人|审[核批]人?|经办人|负责人|填报人|联系人|主席|领导|prepared by|checked by)"
    r"[^:：]{0,6}[:：]|.{0,20}(?:签字|盖章|公章)[)）]?[:：]?$"
    r"|.{0,20}签名[)）:：]+$|(?:.{0,18}(?:(?<![万千百])人|[员长席导位]))?签名$"
    r"|(?:注|备注|说明|填表说明|notes?)\s*[:：\d]|以下空白$",
    re.I,
)
# A label of a form: "填报单位：青山镇" (reporting office), or any text that ends in a colon.
_BLANK_OF_FORM = re.compile(
    r"[^:：\d]{0,8}(?:单位|日期|时间|电话|年度|date)\S{0,4}[:：]|.*[:：]$", re.I
)
# A quick test, as every line is checked. Each form of the two patterns above contains one of these.
_FORM_WORD = re.compile("[:：签章注]|说明|空白|note", re.I)
_PHONE_OR_ID = re.compile(r"(?:\d[ -]?){11}")


def is_total(text: str) -> bool:
    """Check whether a cell could be the label of a total.

    >>> is_total("合计"), is_total("红星村小计"), is_total("会计")
    (True, True, False)
    """
    forms = PLAIN_TOTAL, _TOTAL_OPENING, TOTAL_ENDING
    return bool(TOTAL_WORD.search(text)) and any(form.fullmatch(text) for form in forms)


def is_signature(text: str) -> bool:
    return bool(_SIGNATURE.match(text))


def is_form_line(texts: Sequence[str]) -> bool:
    """Check for a line such as 填表人：王芳, 日期：2026年12月1日."""
    if not _FORM_WORD.search(" ".join(texts)):
        return False
    labels = [text for text in texts if is_signature(text) or _BLANK_OF_FORM.match(text)]
    if not labels:
        return False
    starts_with_label = labels[0] == texts[0]
    if not starts_with_label and any(map(_PHONE_OR_ID.search, texts)):
        return False  # a person's record with a remark
    # A label that ends in a colon may have its value in the next cell.
    value_cells = sum(label.endswith((":", "：")) for label in labels)
    spare_cells = 1 if starts_with_label else 0
    return len(texts) <= len(labels) + value_cells + spare_cells
