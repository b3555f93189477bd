"""Export a course's learners in the official roster layout (学员花名册)."""

from datetime import date

from services.activities.context import Context
from services.activities.domain.eligibility import age_on
from services.activities.domain.roster_lines import phone_as_shown
from services.activities.operations.rosters.look_at_roster import note_look
from services.activities.operations.rosters.see_roster import Criteria, see_roster
from shared.auth import Identity
from shared.storage.mongo import Document
from shared.tables import write_xlsx

_COLUMNS = (
    ("序号", "No."), ("姓名", "Name"), ("性别", "Sex"), ("学历", "Education"), ("年龄", "Age"),
    ("身份证号码", "Identity number"), ("联系电话", "Phone"), ("户口所在地", "Household"),
)  # fmt: skip
"""Columns that this service has no data for are left blank, to be filled in by hand."""
_LEARNING = ("accepted", "no_show")


def export_learners(activity_id: str, by: Identity, language: str, *, context: Context) -> bytes:
    """Return an Excel file with one row per learner and their age at their first lesson.

    Raises NoSuchRoster, OutOfScope.
    """
    criteria = Criteria(activity_id=activity_id, statuses=_LEARNING)
    access, label_index = see_roster(criteria, by, store=context.store), int(language == "en")
    rows: dict[str, Document] = {}
    for row in context.store.learners.rows(activity_id):
        if row["status"] in _LEARNING:
            rows.setdefault(row["volunteer_id"], row)
    people, table_rows, unmasked_phones = context.store.people.those(rows), [], 0
    for number, (volunteer_id, row) in enumerate(rows.items(), 1):
        born, day = people[volunteer_id]["birth_date"], row["start"].astimezone(context.zone).date()
        age = age_on(date.fromisoformat(born), day) if born else ""
        phone = phone_as_shown(row["phone"], access.whole_phone(row))
        unmasked_phones += access.whole_phone(row)
        table_rows.append([number, row["name"], "", "", age, "", phone or "", ""])
    workbook = write_xlsx(
        [labels[label_index] for labels in _COLUMNS],
        table_rows,
        ("学员花名册", "Learners")[label_index],
    )
    note_look(criteria, access, by, "xlsx", len(table_rows), unmasked_phones, context)
    return workbook
