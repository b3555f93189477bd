"""Check that a reader of offices' files leaves nothing unread, without a list of phrases.

A made-up word is inserted into each text that governs a result, one text at a time. The reader
cannot know the word, so it must refuse the file or raise a new doubt. Sheet names and titles always
govern. Any other cell governs if emptying it changes the results.

    trials = run_trials({"3月": [["姓名", "时长"], ["王兰", "2"]]}, read, seed=1)
    assert not list_silent(trials)
"""

import io
import random
from collections import Counter
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from typing import Literal, NamedTuple

from xlsxwriter import Workbook

from shared.refusal import Refusal

Book = Mapping[str, Sequence[Sequence[str]]]
"""The rows of each sheet, by the sheet's name."""
Outcome = Literal["refused", "doubtful", "stored as text", "silent"]
# Characters that no reader knows as a word, a numeral, a mark or a surname.
_CHARACTERS = "氪氙氡铯铷铪锗镓铟铊钪钇"


class Reading(NamedTuple):
    """A reader's results, and a key for each of its doubts.

    ``results`` must be comparable, and its ``repr`` must show the texts that are stored.
    """

    results: object
    doubts: Collection[object]


Read = Callable[[bytes], Reading]
"""A reader of an XLSX file. It may raise a Refusal."""


class Spot(NamedTuple):
    """A text of a workbook. ``cell`` is its row and column from 0, or None for the sheet's name."""

    kind: Literal["sheet name", "title", "cell"]
    sheet: str
    cell: tuple[int, int] | None
    text: str


class Trial(NamedTuple):
    spot: Spot
    changed_text: str
    outcome: Outcome


def parse_rows(table: str) -> list[list[str]]:
    """Split a table that is written as CSV with ``|`` between its lines."""
    return [line.split(",") for line in table.split("|")]


def run_trials(book: Book, read: Read, seed: int) -> list[Trial]:
    """Insert a made-up word into each governing text of a workbook that reads correctly."""
    rng = random.Random(seed)
    plain = read(build_workbook(book))
    assert plain.results, f"The unchanged workbook gives no results: {book}"
    trials = []
    for spot in _list_spots(book):
        if spot.kind == "cell" and not _changes_results(book, spot, read, plain):
            continue
        changed_text = _insert_word(spot.text, rng)
        changed = _try_reading(_replace_text(book, spot, changed_text), read)
        trials.append(Trial(spot, changed_text, _judge(plain, changed, spot.text, changed_text)))
    return trials


def list_silent(trials: Sequence[Trial]) -> list[str]:
    """List the changed texts that the reader passed over."""
    return [trial.changed_text for trial in trials if trial.outcome == "silent"]


def summarise(trials: Sequence[Trial]) -> str:
    """Count the failures, as in "3 of 40 silent (title 2 of 4, cell 1 of 36)"."""
    tried = Counter(trial.spot.kind for trial in trials)
    silent = Counter(trial.spot.kind for trial in trials if trial.outcome == "silent")
    kinds = ", ".join(f"{kind} {silent[kind]} of {count}" for kind, count in tried.items())
    return f"{silent.total()} of {tried.total()} silent ({kinds})"


def build_workbook(book: Book) -> bytes:
    out = io.BytesIO()
    with Workbook(out, {"in_memory": True}) as workbook:
        for name, rows in book.items():
            sheet = workbook.add_worksheet(name)
            for number, row in enumerate(rows):
                for position, text in enumerate(row):
                    if text:
                        sheet.write_string(number, position, text)
    return out.getvalue()


def _list_spots(book: Book) -> Iterator[Spot]:
    """Yield every text. A title is a line of one cell above the first line of several."""
    for name, rows in book.items():
        yield Spot("sheet name", name, None, name)
        is_above_table = True
        for number, row in enumerate(rows):
            filled = {position: text for position, text in enumerate(row) if text}
            is_above_table = is_above_table and len(filled) < 2
            for position, text in filled.items():
                yield Spot("title" if is_above_table else "cell", name, (number, position), text)


def _changes_results(book: Book, spot: Spot, read: Read, plain: Reading) -> bool:
    emptied = _try_reading(_replace_text(book, spot, ""), read)
    return emptied is None or emptied.results != plain.results


def _insert_word(text: str, rng: random.Random) -> str:
    word = "".join(rng.sample(_CHARACTERS, 2))
    return rng.choice((f"{word}{text}", f"{text}{word}", f"{text}（{word}）"))


def _replace_text(book: Book, spot: Spot, text: str) -> Book:
    if spot.cell is None:
        return {(text if name == spot.sheet else name): rows for name, rows in book.items()}
    number, position = spot.cell
    rows = [list(row) for row in book[spot.sheet]]
    rows[number][position] = text
    return {**book, spot.sheet: rows}


def _try_reading(book: Book, read: Read) -> Reading | None:
    try:
        return read(build_workbook(book))
    except Refusal:
        return None


def _judge(plain: Reading, changed: Reading | None, text: str, changed_text: str) -> Outcome:
    if changed is None:
        return "refused"
    if any(doubt not in plain.doubts for doubt in changed.doubts):
        return "doubtful"
    # Free text, such as a name or an activity, is used if it is stored whole.
    if text in repr(plain.results) and changed_text in repr(changed.results):
        return "stored as text"
    return "silent"
