"""Rows about the person who imports them, which only an office of one may import.

The reason is the answer ``alone_reason`` among the import's choices.
"""

from collections.abc import Mapping
from typing import Any

from shared.imports.choices import SKIP, Choices
from shared.imports.importer import ParsedRow
from shared.imports.jobs import submitters
from shared.imports.questions import Option, Question
from shared.refusal import Refusal
from shared.security.auth import ALONE_REASON, Grant, Identity
from shared.sole_decisions.waivers import Office, Waiver, read_reason, waive
from shared.storage.mongo import Document


def check_own_row(
    refusal: Refusal, person: Mapping[str, Any], row: ParsedRow, job: Document, office: Office
) -> str | None:
    """Return the reason for importing a submitter's own row, or None for another person's row.

    Raises ``refusal`` if a colleague could import it, and with a question if there is no reason.
    """
    if person["_id"] not in submitters(job):
        return None
    if person["_id"] != job["by"]:
        raise refusal
    waiver = waive_own_row(refusal, person, row.answers.get(ALONE_REASON), job, office)
    try:
        return read_reason(waiver)
    except Refusal:
        question = Question(
            f"own row: {row.reference}",
            "这一行是您本人的记录，本应由同事导入，但目前没有其他人可以办理。"
            "请填写单独办理的理由，理由将记入日志。",
            "This row is about you, and nobody else can import it. Give a reason, which is logged.",
            [Option("不导入这一行", "Leave this row out", Choices(rows={row.reference: SKIP}))],
            ("answers", ALONE_REASON),
        )
        raise refusal.asking(question) from None


def waive_own_row(
    refusal: Refusal, person: Mapping[str, Any], reason: str | None, job: Document, office: Office
) -> Waiver:
    """Return the uploader's waiver. An importer asks again when it writes the row."""
    grants = (Grant("coordinator", job["organisation_path"]),)
    by = Identity(job["by"], "", grants, alone_reason=reason)
    return waive(refusal, by, person["organisation_path"], office)
