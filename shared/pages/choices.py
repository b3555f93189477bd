"""Support for the lists of choices in components/forms.html.

A list always holds every option, so it works without JavaScript. choices.js searches a long one.
An edit form's list also holds the stored value, which the browser would otherwise replace.
"""

import re
from collections import defaultdict
from collections.abc import Iterable, Sequence, Sized

from flask import current_app

from shared.language.pinyin import name_syllables
from shared.pages.forms import Form
from shared.pages.words import t

Option = tuple[object, object]  # value and label

# Above a large town's villages, and above the longest fixed list, that of ethnic groups.
_MAX_PLAIN_OPTIONS = 60
_ID = re.compile("[0-9a-f]{24}")
_CHINESE_CHARACTER = re.compile("[\u3400-\u9fff]")
# The collections that name the records of choices, each with the field that holds the name.
_NAME_FIELDS = {"organisations": "name", "teams": "name", "cases": "title"}


def is_long_list(options: Sized) -> bool:
    """Return whether a list is too long to read through, and so gets a search."""
    return len(options) > _MAX_PLAIN_OPTIONS


def with_stored_options(form: Form | None, name: str, options: Iterable[Option]) -> list[Option]:
    """Return the options, after the field's stored values that are not among them.

    Such a value may be closed, merged, retired or outside the editor's organisations.
    """
    options = list(options)
    stored = form.stored(name) if form else ()
    offered = {str(value) for value, _ in options} if stored else set()
    return [*((value, _label(value)) for value in stored if value not in offered), *options]


def _label(value: str) -> str:
    """Name a stored value. One that is no id, such as a removed answer, is its own name."""
    if not _ID.fullmatch(value):
        return value
    database = current_app.extensions["kindhours"].database
    for collection, field in _NAME_FIELDS.items():
        if name := (database[collection].find_one({"_id": value}, [field]) or {}).get(field):
            return str(name)
    return t("保持原选项", "Keep the current choice")


def is_offered(value: str, options: Sequence[Option]) -> bool:
    return any(str(option) == value for option, _ in options)


def list_readings(options: Sequence[Option]) -> str:
    """Return the labels' Chinese characters by syllable, for a search by pinyin.

    >>> list_readings([("a", "红星村"), ("b", "洪村 2")])
    'cun村 hong洪红 xing星'
    """
    characters = set("".join(str(label) for _, label in options))
    by_syllable = defaultdict[str, str](str)
    for character in sorted(filter(_CHINESE_CHARACTER.match, characters)):
        for syllable in name_syllables(character, True) | name_syllables(character, False):
            by_syllable[syllable] += character
    return " ".join(syllable + by_syllable[syllable] for syllable in sorted(by_syllable))
