"""The questions that an import asks instead of guessing.

A question about a table's layout holds up the file: ``Layout.ask``. One about some of its rows
holds up those rows: ``raise SomeRefusal(...).asking(question)``. Rows that raise questions with one
key are answered together. Each option is a set of choices, which the next check receives.

A proposal is a question whose first option is already applied: ``Layout.propose``. The rows are
read and shown with it, but none is imported until it is answered.

A settled question holds up nothing, and its options are the alternatives to what was decided:
``Layout.settled`` and ``ParsedRow.settled``.

``Choices`` are the uploader's corrections, as nested dicts. A ``Path`` addresses one of them:
("rows", "7") with the value "skip" leaves out row 7.
"""

from collections.abc import Iterable, Mapping, Sequence
from typing import Any, NamedTuple

from shared.imports.choices import Choices, Path
from shared.refusal import Invalid

Words = tuple[str, str]
Labels = Mapping[str, Sequence[str]]
"""The label of each value: a name, or its Chinese and English."""
_MAX_LISTED_TICKS = 12


class Option(NamedTuple):
    zh: str
    en: str
    choices: Choices


class Tick(NamedTuple):
    """A checkbox within a question.

    ``on`` and ``off`` are the choices that accepting and declining it make. ``is_on`` is the guess.
    """

    zh: str
    en: str
    on: Choices
    off: Choices
    is_on: bool = True
    is_open: bool = False
    """True if the page preselects neither answer, so that the uploader must decide."""


class Question(NamedTuple):
    key: str
    zh: str
    en: str
    options: Sequence[Option]
    typed: tuple[str, ...] = ()
    """Where a typed answer belongs, such as ("constants", "year"). Empty if none is accepted."""
    group: tuple[str, str] | None = None
    """A Chinese and English label under which a page offers the first option of many at once."""
    ticks: Sequence[Tick] = ()
    """What a page offers in place of the options."""
    is_proposal: bool = False

    def to_json(self) -> dict[str, Any]:
        options = [{"zh": zh, "en": en, "choices": part.to_json()} for zh, en, part in self.options]
        ticks = [t._asdict() | {"on": t.on.to_json(), "off": t.off.to_json()} for t in self.ticks]
        return self._asdict() | {"options": options, "typed": list(self.typed), "ticks": ticks}


class FileAmbiguous(Invalid):
    zh = "{zh} 请在网页的导入预览中选择，或在对照文件中注明。"
    en = "{en} Answer on the import's review page, or in a mapping file."


def answer(key: str, value: str, zh: str, en: str) -> Option:
    """Build an option that an importer finds as ``answers[key] == value``."""
    return Option(zh, en, Choices(answers={key: value}))


def ask_to_choose(key: str, zh: str, en: str, labels: Labels, path: Path = ()) -> Question:
    """Ask for the value of one choice, such as ("rows", "7"), or by default for an answer."""
    options = []
    for value, label in labels.items():
        words = (label, label) if isinstance(label, str) else label
        options.append(Option(words[0], words[1], Choices.of(path or ("answers", key), value)))
    return Question(key, zh, en, options)


def ask_with_ticks(key: str, zh: str, en: str, ticks: Sequence[Tick]) -> Question:
    """Build a proposal. Its options accept the ticks as they stand, or with one of them changed."""

    def choose(changed: Tick | None = None) -> Choices:
        # Every tick keeps its guess, except that ``changed`` is flipped.
        return Choices.combine(t.on if t.is_on != (t is changed) else t.off for t in ticks)

    ticked = [tick for tick in ticks if tick.is_on]
    all_zh = "；".join(tick.zh for tick in ticked)
    all_en = "; ".join(tick.en for tick in ticked)
    options = [Option(all_zh or "都不要", all_en or "None", choose())]
    for tick in ticks[:_MAX_LISTED_TICKS]:
        start = ("不要：", "Not: ") if tick.is_on else ("也要：", "Also: ")
        options.append(Option(start[0] + tick.zh, start[1] + tick.en, choose(tick)))
    return Question(key, zh, en, options, ticks=ticks, is_proposal=True)


def unknown_value(
    field: str, text: str, options: Iterable[tuple[str, str, str]], *, typed: bool = False
) -> Question:
    """Ask what a text means in all rows. ``options`` are (replacement, Chinese, English)."""
    return Question(
        f"value of {field}: {text}",
        f"“{text}”指的是哪一项？",
        f"What does “{text}” mean?",
        [Option(zh, en, Choices(values={field: {text: value}})) for value, zh, en in options],
        ("values", field, text) if typed else (),
    )
