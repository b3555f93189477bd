"""Name the rows that a question is about, as in 赵小红、徐美华."""

from collections.abc import Callable, Sequence
from itertools import islice

from shared.imports.columns import Column, has_text
from shared.imports.masking import mask_numbers
from shared.imports.questions import Words
from shared.imports.rows import Row

_MAX_NAMED = 3
_MAX_LENGTH = 20
_SUBJECTS = ("name", "member", "head", "title")


def name_row(row: Row, columns: Sequence[Column]) -> Words:
    """Return whom or what a row is about, or else its number."""
    required = (c.name for c in columns if c.required and not (c.secret or c.unit or c.labels))
    naming = (column.name for column in columns if column.names_row)
    for field in (*naming, *_SUBJECTS, *islice(required, 1)):
        for heading in row.field_map.names(field):
            if has_text(text := row.cells[heading]):
                name = mask_numbers(text)[:_MAX_LENGTH]
                return name, name
    return f"{row.location:zh}", f"row {row.location}"


def name_some(rows: Sequence[Row], name: Callable[[Row], Words]) -> Words:
    """List the first few names, and count the rows if the names do not show how many."""
    names = list(dict.fromkeys(map(name, rows[: 10 * _MAX_NAMED])))[:_MAX_NAMED]
    zh = "、".join(words[0] for words in names)
    en = ", ".join(words[1] for words in names)
    count = len({row.key for row in rows})
    if count == len(names):
        return zh, en
    return f"{zh}等 {count} 行", f"{en} … ({count} rows)"
