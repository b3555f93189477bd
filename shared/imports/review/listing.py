"""List the choices of a mapping in words, for the reviewer and for an approver.

An answer may be stored as a bare id, so its wording, "question → option", is saved as a label when
it is given.
"""

import json
from collections.abc import Iterator, Mapping, Sequence

from shared.imports.captions import CAPTIONS
from shared.imports.choices import ABOVE, EACH, EMPTY, HEADER, KEEP, ONCE, SECTION, SKIP, Choices
from shared.imports.columns import Column
from shared.imports.extracted_table import ExtractedTable
from shared.imports.masking import mask_numbers, mask_secret
from shared.imports.reading.facets import label_value
from shared.imports.reading.proposals import UNUSUAL
from shared.imports.reading.unused_text import KEY_PREFIX, list_texts_by_key
from shared.imports.review.model import ListedChoice, Text
from shared.imports.review.open_questions import OpenQuestion
from shared.imports.review.sheet import masked_text
from shared.imports.units import label_unit

Labels = dict[str, list[str]]
"""The Chinese and English wording of answered questions, by ``label_key``."""

_WORDS = {
    ONCE: ("合并的数只计一次", "a merged amount counts once"),
    EACH: ("合并的数每行都计", "a merged amount counts in each row"),
    ABOVE: ("空白即同上", "a blank means as above"),
    EMPTY: ("空白即未填", "a blank means empty"),
    SKIP: ("跳过", "skipped"),
    KEEP: ("导入", "kept"),
    SECTION: ("作为小标题", "a section title"),
    HEADER: ("作为表头", "a header"),
}
_BLANK = ("（空）", "(empty)")
_QUOTED = ("answers", "values")


def label_key(path: Sequence[str], value: str) -> str:
    return json.dumps([*path, value], ensure_ascii=False)


def label_answers(questions: Sequence[OpenQuestion], added: Choices) -> Labels:
    """Word the added choices that answer a question, whose values may be mere ids.

    Labels come from checkboxes (``ticks``), typed answers and picked options. If they share a key,
    the last of these wins. An option counts as picked only if all its choices were added.
    """
    chosen = {label_key(path, value) for path, value in added.items()}
    typed = {tuple(question["typed"]): question for question in questions}
    ticked = {
        label_key(*item): [zh + tick["zh"], en + tick["en"]]
        for question in questions
        for tick in question.get("ticks", ())
        for part, zh, en in ((tick["on"], "", ""), (tick["off"], "不采用：", "Declined: "))
        for item in Choices(answers=part.get("answers", {})).items()
        if label_key(*item) in chosen
    }
    ticked |= {
        label_key(path, value): [f"{asked['zh']} → {value}", f"{asked['en']} → {value}"]
        for path, value in added.items()
        if path[0] == "answers" and (asked := typed.get(tuple(path)))
    }
    return ticked | {
        key: [f"{question[language]} → {option[language]}" for language in ("zh", "en")]
        for question in questions
        for option in question["options"]
        if not question.get("ticks")
        if (keys := [label_key(*item) for item in Choices(**option["choices"]).items()])
        and chosen.issuperset(keys)
        for key in keys
    }


def secret_cells(table: ExtractedTable, columns: Sequence[Column]) -> set[str]:
    """Return the addresses of the edited cells that stand in a ``secret`` column."""
    # The addresses of the secret columns without a row number, such as "2019年!C".
    starts = {
        layout.address(0, heading.position).removesuffix("0")
        for layout in table.layouts
        for column in columns
        if column.secret
        for heading in layout.headings_of(column.name)
    }
    return {address for address in table.replaced if address.rstrip("0123456789") in starts}


def list_choices(
    choices: Choices,
    table: ExtractedTable,
    columns: Sequence[Column],
    labels: Mapping[str, list[str]],
) -> Iterator[ListedChoice]:
    """Describe each choice in Chinese and English, such as "C7: 25 → 2.5" for an edited cell.

    A choice's path is its part of ``Choices`` and its key there: ("cells", "C7").
    """
    by_name = {column.name: column for column in columns}
    secret = secret_cells(table, columns)
    twins = _label_repeated_headings(table)
    texts_by_key = {k: v for item in table.layouts for k, v in list_texts_by_key(item).items()}
    seen: set[str] = set()  # an answer that confirms several things is quoted once
    for path, value in choices.items():
        part, key = path[:2]
        if part == "counted":
            continue  # listed last, once for each column
        label = labels.get(label_key(path, value))
        if part == "confirmed" and key.startswith(KEY_PREFIX):
            if key not in texts_by_key:
                continue  # remembered for a text that this file lacks
            zh, en = _word_unused_text(texts_by_key[key], value)
        elif part == "cells":
            texts = [table.replaced.get(key, ""), value]
            old, new = map(mask_secret, texts) if key in secret else texts
            zh, en = (f"{key}: {old or blank} → {new or blank}" for blank in _BLANK)
        elif label and (part in _QUOTED or (part == "confirmed" and label[0] not in seen)):
            zh, en = label
            seen.add(zh)
        else:
            is_column = part in ("headings", "units", "merged", "blanks")
            shown = (part, twins.get(key, key)) if is_column else path
            zh = _word(shown, value, by_name, language=0)
            en = _word(shown, value, by_name, language=1)
        text = masked_text(zh, en)
        yield {"path": list(path), "zh": text["zh"][:300], "en": text["en"][:400]}
    for name, values in choices.counted.items():
        yield {"path": ["counted", name], **_describe_filter(table, name, values)}


def _word_unused_text(text: str, answer: str) -> tuple[str, str]:
    quoted = mask_numbers(text)[:80]
    zh, en = _WORDS[SKIP if answer == SKIP else KEEP]
    return f"“{quoted}”：相关各行{zh}", f"“{quoted}”: its rows are {en}"


def _label_repeated_headings(table: ExtractedTable) -> dict[str, str]:
    """Label the columns that share a heading with their letters: 电话 (C) and 电话 (F)."""
    return {
        heading.name: f"{heading.label} ({heading.letter})"
        for layout in table.layouts
        for heading in layout.headings
        if sum(other.parts[-1:] == heading.parts[-1:] for other in layout.headings) > 1
    }


def _describe_filter(table: ExtractedTable, name: str, values: Mapping[str, str]) -> Text:
    """Say for which values of the column ``name`` rows of this file are left out."""
    if SKIP not in values.values():
        return masked_text(f"“{name}”：各行都导入", f"“{name}”: all rows count")
    left_out = {
        value
        for layout in table.layouts
        for heading, value, _ in layout.filtered_rows
        if heading == name
    }
    labels = [label_value(value) for value in sorted(left_out)]
    zh = ", ".join(label[0] for label in labels) or "…"
    en = ", ".join(label[1] for label in labels) or "…"
    return masked_text(f"“{name}”：不导入 {zh}", f"“{name}”: left out {en}")


def _word(path: Sequence[str], value: str, columns: Mapping[str, Column], language: int) -> str:
    """Word a choice in Chinese (0) or English (1)."""
    part, key = path[:2]
    if part in ("constants", "values"):
        column = columns[key]
        texts = [dict(column.options(("zh", "en")[language])).get(value, value), path[-1]]
        new, old = map(mask_secret, texts) if column.secret else texts
        source = ("所有行", "every row")[language] if part == "constants" else f"“{old}”"
        return f"{(column.zh, column.en)[language]}: {source} → {new or _BLANK[language]}"
    if part == "rows":
        return (f"第 {key} 行：", f"Row {key}: ")[language] + _WORDS[value][language]
    if part == "confirmed":
        # The key is a caption and its field, as in "(title) year", or else a heading whose field is
        # the value. The prefix UNUSUAL confirms values that do not fit. "" means declined.
        caption, _, stated = key.rpartition(" ")
        key, name = (caption, stated) if caption in CAPTIONS else (key.removeprefix(UNUSUAL), value)
        verdict = ("已确认：", "Confirmed: ") if value else ("不采用：", "Declined: ")
        like = "headings" if name in columns else "answers"
        return verdict[language] + _word((like, key), name, columns, language)
    subject = CAPTIONS[key][language] if key in CAPTIONS else f"“{key}”"
    if part == "headings":
        names = (columns[value].zh, columns[value].en) if value else ("不使用", "not used")
        return f"{subject} → {names[language]}"
    if part == "units":
        return subject + ("的单位：", " is in ")[language] + label_unit(value)[language]
    return f"{subject}: {value if part == 'answers' else _WORDS[value][language]}"
