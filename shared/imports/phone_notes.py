"""Ask about a note beside a phone number, since whoever holds the phone can sign in with it.

In 13800138000（儿子）, the note says that the phone is the son's. The uploader is asked whose it
is, unless the note is harmless.
"""

import re
from collections.abc import Mapping

from shared.imports.choices import KEEP, SKIP, digest
from shared.imports.columns import Column, normalise_code
from shared.imports.questions import Question, ask_to_choose
from shared.refusal import Invalid

_WORD = re.compile(r"[^\W\d_]+")
_NUMBER = re.compile(r"\d(?:\W?\d){6}")
# Notes that need no question: 本人 (her own), 微信同号 (also on WeChat), 座机 (landline).
_HARMLESS = re.compile(
    "(?:本人|自己|微信|同步?|[长短全]号|虚拟网|手机|联系|电话|号码?|座机|固话|分机|移动|联通|电信"
    "|常用|备用|[的或转]|tel|phone|mobile|wechat|[vw]x)+|ext|or|[ex]",
    re.I,
)
_PLACE = "(?:办公?室?|单位|宅电?|家庭?)"
_LOCAL = r"(?<!\d)(?:0\d{2,3}\W?)?[2-9]\d{6,7}(?!\d)"
# A landline marked as office or home, which needs none either: 办公室:88886666.
_LANDLINE = re.compile(rf"{_PLACE}:?{_LOCAL}|{_LOCAL}\({_PLACE}\)")
_MOBILE = re.compile(r"(?<!\d)(?:\+?86[ -]?)?1[3-9]\d(?:[ -]?\d{4}){2}(?!\d)")
_WITH_AREA_CODE = re.compile(r"(?<!\d)\(?0\d{2,3}\)?[ -]?\d{3,4}[ -]?\d{4}(?!\d)")
_LABELS = {SKIP: ("不填这个电话", "Leave the phone out"), KEEP: ("是本人的", "It is their own")}


class PhoneHasNote(Invalid):
    zh = "电话旁有备注，可能不是本人的号码。请确认是本人的，或不导入这个号码。"
    en = "This phone has a note and may be someone else's. Confirm it or leave it out."


def is_own_phone(column: Column) -> bool:
    """Check for a phone that is saved as the row's own, rather than used to find a person."""
    is_stored = not (column.identifies or column.is_hint)
    return is_stored and column.name.endswith("phone") and column.name != "guardian_phone"


def own_phone(text: str, field: str, answers: Mapping[str, str]) -> str:
    """Return the text to read the phone from, or "" to leave it out. May raise PhoneHasNote."""
    if not (question := _ask_about(text)):
        return text
    if (choice := answers.get(question.key)) in _LABELS:
        # KEEP gives the numbers without the note, and SKIP gives "".
        return re.sub(r"[^\d+-]+", " ", normalise_code(text)).strip() * (choice == KEEP)
    raise PhoneHasNote(field=field).asking(question)


def find_further_phones(text: str) -> str:
    """Return what a cell gives beside the number that is stored: 儿子139… of 138…/儿子139…."""
    code = normalise_code(text)
    if not (stored := _MOBILE.search(code) or _WITH_AREA_CODE.search(code)):
        return ""
    rest = " ".join(f"{code[: stored.start()]} {code[stored.end() :]}".split()).strip(" /,;、'")
    return rest if re.search(r"\d(?:[ -]?\d){5}", rest) else ""


def _ask_about(text: str) -> Question | None:
    """Return the question about a cell's note, or None if it is harmless or has no number.

    The key depends only on the words, so one answer covers all cells with the same note.
    """
    words = _WORD.findall(_LANDLINE.sub(" ", code := normalise_code(text)))
    if all(map(_HARMLESS.fullmatch, words)) or not _NUMBER.search(code):
        return None
    note = " ".join(words)[:40]
    zh = f"电话旁注有“{note}”。这是本人的号码吗？一格中有几个号码的，请看第一个手机号。"
    en = (
        f"A phone has the note “{note}”. Is it the person's own? "
        "If the cell has several, look at the first mobile number."
    )
    group = "有备注的电话都不填", "Leave out all phones with a note"
    return ask_to_choose(f"phone note {digest(*words)}", zh, en, _LABELS)._replace(group=group)
