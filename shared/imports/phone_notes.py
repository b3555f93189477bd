"""Ask about a note beside a phone number, since whoever holds the phone can sign in with it."""

import re
from collections.abc import Mapping

from shared.imports.choices import KEEP, SKIP, digest
from shared.imports.columns import normalise_code
from shared.imports.questions import ask_to_choose
from shared.refusal import Invalid

_WORD, _NUMBER = re.compile(r"[^\W\d_]+"), re.compile(r"\d(?:\W?\d){6}")
_HARMLESS = re.compile(
    "(?:本人|自己|微信|同步?|[长短全]号|虚拟网|手机|联系|电话|号码?|座机|固话|分机|移动|联通|电信"
    "|常用|备用|[的或转]|tel|phone|mobile|wechat|[vw]x)+|ext|or|[ex]",
    re.I,
)
_PLACE, _LOCAL = "(?:办公?室?|单位|宅电?|家庭?)", r"(?<!\d)(?:0\d{2,3}\W?)?[2-9]\d{6,7}(?!\d)"
_LANDLINE = re.compile(rf"{_PLACE}:?{_LOCAL}|{_LOCAL}\({_PLACE}\)")
_LABELS = {SKIP: ("不填这个电话", "Leave the phone out"), KEEP: ("是本人的", "It is their own")}


class PhoneHasNote(Invalid):
    zh = "电话旁有备注，可能不是本人的号码。请确认，或者不填。"
    en = "This phone has a note and may be someone else's. Confirm it or leave it out."


def own_phone(text: str, field: str, answers: Mapping[str, str]) -> str:
    """Return the text to read the phone from, or "" to leave it out. Raises PhoneHasNote."""
    words = _WORD.findall(_LANDLINE.sub(" ", code := normalise_code(text)))
    if all(map(_HARMLESS.fullmatch, words)) or not _NUMBER.search(code):
        return text
    if (choice := answers.get(key := f"phone note {digest(*words)}")) in _LABELS:
        return re.sub(r"[^\d+-]+", " ", code).strip() * (choice == KEEP)
    note = " ".join(words)[:40]
    zh = f"电话旁注有“{note}”。这是本人的号码吗？有几个号码的，指第一个手机号。"
    en = f"A phone has the note “{note}”. Is it (of several, the first mobile) the person's own?"
    group = "有备注的电话都不填", "Leave out all phones with a note"
    question = ask_to_choose(key, zh, en, _LABELS)._replace(group=group)
    raise PhoneHasNote(field=field).asking(question)
