"""The doubts about single cells that reading a table leaves for its rows to raise."""

from collections.abc import Iterator
from dataclasses import dataclass, field
from itertools import islice

from shared.imports.choices import Choices
from shared.imports.columns import has_text
from shared.imports.importer import ParsedRow
from shared.imports.layout import Heading, Layout
from shared.imports.questions import Question
from shared.imports.reading.merged_cells import DITTOS
from shared.refusal import Refusal

_SAMPLE_SIZE = 200


@dataclass
class Findings:
    doubts: dict[int, list[Refusal]] = field(default_factory=dict)
    """By row number, errors that carry a question."""
    year_question: Question | None = None
    village_key: str = ""
    """The register's own column of villages, if it also decides each row's organisation."""

    def add_doubt(self, number: int, error: Refusal, question: Question) -> None:
        self.doubts.setdefault(number, []).append(error.asking(question))


def findings_of(source: Layout | ParsedRow) -> Findings:
    """Return a table's findings. A table that a mapping file reads has none."""
    return source.findings if isinstance(source.findings, Findings) else Findings()


def list_doubts(row: ParsedRow) -> Iterator[Refusal]:
    """Yield the doubts about a row's cells, and about those that it takes from a row above."""
    doubts = findings_of(row).doubts
    yield from doubts.get(row.number, ())
    for name, origin in row.inherited.items():
        yield from (error for error in doubts.get(origin, ()) if error.field == name)


def filled_cells(layout: Layout, heading: Heading) -> Iterator[tuple[int, str]]:
    """Yield the row numbers and texts of the cells that have a value of their own."""
    for line in layout.data:
        if has_text(text := heading.text_in(line)) and text not in DITTOS and text != "无":
            yield line.number, text


def sample_texts(layout: Layout, heading: Heading) -> list[str]:
    return [text for _, text in islice(filled_cells(layout, heading), _SAMPLE_SIZE)]


def assume(layout: Layout, choices: Choices) -> None:
    """Read this table with choices that its content settles. The user's own take precedence."""
    if choices.to_json():
        layout.choices = choices | layout.choices
