"""Find and replace one person's name and mobile number in a typed signature or contact line.

Chinese has no spaces between words, so a name counts only if it stands alone or beside a title or
a label. 李敏 is in "李敏（副主席）" and "联系人李敏", but not in "李敏芝".
"""

import re
from collections.abc import Mapping
from typing import Any

from shared.parsing.personal_numbers import replace_mobile_numbers
from shared.parsing.text import HAN
from shared.people.shared_text import name_pattern

Person = Mapping[str, Any]
"""A profile or its replica, with ``name`` and ``phone``."""

_CHINESE = f"[{HAN}]"
_WORDS_BEFORE = ("人", "主席", "主任", "书记", "干事", "干部", "专干", "妇联", "联系", "找")
_WORDS_AFTER = ("同志", "女士", "主席", "副主席", "主任", "书记", "电话", "手机", "联系")
_START = "|".join([f"(?<!{_CHINESE})", *(f"(?<={word})" for word in _WORDS_BEFORE)])
_END = "|".join([f"(?!{_CHINESE})", *(f"(?={word})" for word in _WORDS_AFTER)])


def is_mentioned(text: str, person: Person) -> bool:
    """Return whether the text has the person's whole name or her mobile number.

    >>> person = {"name": "李敏", "phone": "+8613912345678"}
    >>> [is_mentioned(text, person) for text in ("李　敏", "139-1234-5678", "李敏芝", "小李")]
    [True, True, False, False]
    """
    return replace_person(text, person, None) != text


def replace_person(text: str, person: Person, successor: Person | None) -> str:
    """Put the successor's name and number in place of the person's. None only removes them.

    >>> person = {"name": "李敏", "phone": "+8613912345678"}
    >>> replace_person("联系人李敏 139 1234 5678", person, {"name": "何静", "phone": None})
    '联系人何静 '
    """
    new_name = successor["name"] if successor else ""
    new_phone = (successor.get("phone") or "").removeprefix("+86") if successor else ""
    own_digits = _digits((person.get("phone") or "").removeprefix("+86"))

    def replace_own_number(match: re.Match[str]) -> str:
        is_own = own_digits and _digits(match[0]).endswith(own_digits)
        return new_phone if is_own else match[0]

    name = re.compile(f"(?:{_START}){name_pattern(person['name'])}(?:{_END})", re.IGNORECASE)
    return replace_mobile_numbers(name.sub(lambda _: new_name, text), replace_own_number)


def replace_contact(text: str, person: Person, successor: Person) -> str:
    """Replace the person in a text that has her number. Elsewhere her name is no contact.

    >>> person, successor = {"name": "李敏", "phone": "+8613912345678"}, {"name": "何静"}
    >>> [replace_contact(text, person, successor) for text in ("找李敏13912345678", "讲师：李敏")]
    ['找何静', '讲师：李敏']
    """
    has_number = is_mentioned(text, {"name": "", "phone": person.get("phone")})
    return replace_person(text, person, successor) if has_number else text


def _digits(text: str) -> str:
    return "".join(str(int(character)) for character in text if character.isdecimal())
