"""The view model of the bar that holds the import button on an import's review page.

The bar also shows the checkboxes that the uploader ticks, and counts the open questions and the
rows to correct. With 40 valid rows and 2 invalid ones, the button reads "Import 40 rows for now".
The keys of ``job`` are listed in shared/imports/jobs.py.
"""

from collections.abc import Sequence
from typing import NamedTuple

from shared.language.english import agree
from shared.pages.words import Bilingual, t
from shared.storage.mongo import Document


class Declaration(NamedTuple):
    """A checkbox beside the import button. Of several, the first is shown and the rest folded."""

    field: str
    label: Bilingual
    statements: Sequence[str]
    """The flags that ticking it sets in the job."""
    is_required: bool = False
    """Whether nothing is imported unless this or another declaration is ticked."""
    folded_under: Bilingual | None = None


class Bar(NamedTuple):
    declarations: Sequence[Declaration]
    questions: str
    errors: str
    left_behind: str
    """The warning about the rows that the button does not import."""
    button: str
    can_import: bool


def build_bar(
    job: Document, open_cards: int, declarations: Sequence[Declaration], *, lists_people: bool
) -> Bar:
    """Build the bar. ``open_cards`` counts the decisions that the page still asks for.

    The job's ``accepted`` counts new valid rows, and ``refused`` the invalid ones, of which
    ``awaiting`` only need an answer. ``unmapped`` and ``unconfirmed`` mark questions and guesses
    that hold up the whole file.
    """
    can_import = bool(job["accepted"] and not (job.get("unconfirmed") or job.get("unmapped")))
    wrong = job["refused"] - job.get("awaiting", 0)  # rows that only await an answer are not wrong
    questions = t(f"{open_cards:,} 项待确认", agree(f"{open_cards:,} question[s]", open_cards))
    errors = t(f"{wrong:,} 行需修改", agree(f"{wrong:,} row[s] to correct", wrong))
    refused = job["refused"]
    left_behind = t(
        f"其余 {refused:,} 行本次不导入", agree(f"{refused:,} row[s] will be left out", refused)
    )
    return Bar(
        declarations,
        questions if open_cards else "",
        errors if wrong else "",
        left_behind if can_import and refused else "",
        _word_button(job, lists_people=lists_people) if can_import else t("导入", "Import"),
        can_import,
    )


def word_count(count: int, *, lists_people: bool) -> str:
    if lists_people:
        return t(f"{count:,} 人", agree(f"{count:,} [person|people]", count))
    return t(f"{count:,} 行", agree(f"{count:,} row[s]", count))


def count_listed_again(job: Document) -> int:
    """Count the rows that add to a person of an earlier row, as when someone sent a form twice."""
    return int((job.get("summary") or {}).get("listed_again", 0))


def _word_button(job: Document, *, lists_people: bool) -> str:
    count = word_count(job["accepted"] - count_listed_again(job), lists_people=lists_people)
    if job["refused"]:
        return t(f"先导入 {count}", f"Import {count} for now")
    return t(f"导入这 {count}", f"Import {count}")
