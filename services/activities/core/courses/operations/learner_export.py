"""Export a course's learners in the official roster layout (学员花名册)."""

from services.activities.context import Context
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.core.sign_ups.domain.roster_rows import format_phone
from services.activities.core.sign_ups.operations.roster_access import (
    Criteria,
    authorise_roster,
    log_roster_access,
)
from shared.security.auth import Identity
from shared.spreadsheets import write_xlsx
from shared.time.births import age_range

_COLUMNS = (
    ("序号", "No."),
    ("姓名", "Name"),
    ("性别", "Sex"),
    ("学历", "Education"),
    ("年龄", "Age"),
    ("身份证号码", "Identity number"),
    ("联系电话", "Phone"),
    ("户口所在地", "Household"),
)
"""Columns that this service has no data for are left blank, to be filled in by hand."""
_ENROLLED_STATUSES = ("accepted", "no_show")


def export_learners(activity_id: str, by: Identity, language: str, *, context: Context) -> bytes:
    """Return an Excel file with one row per learner and their age at their first lesson.

    Raises NoSuchRoster, OutOfScope.
    """
    criteria = Criteria(activity_id=activity_id, statuses=_ENROLLED_STATUSES)
    access = authorise_roster(criteria, by, context=context)
    label_index = int(language == "en")
    rows: dict[str, SignUp] = {}
    for row in context.store.sign_ups.list_for_course(activity_id):
        if row["status"] in _ENROLLED_STATUSES:
            rows.setdefault(row["volunteer_id"], row)
    people = context.store.people.get_many(rows)
    table_rows = []
    unmasked_phones = 0
    for number, (volunteer_id, row) in enumerate(rows.items(), 1):
        born = people[volunteer_id]["birth_date"]
        day = row["start"].astimezone(context.zone).date()
        ages = age_range(born, day)
        age = ages.label if ages.exact is None else ages.exact
        phone = format_phone(row["phone"], access.whole_phone(row))
        unmasked_phones += access.whole_phone(row)
        table_rows.append([number, row["name"], "", "", age, "", phone or "", ""])
    workbook = write_xlsx(
        [labels[label_index] for labels in _COLUMNS],
        table_rows,
        ("学员花名册", "Learners")[label_index],
    )
    log_roster_access(criteria, access, by, "xlsx", len(table_rows), unmasked_phones, context)
    return workbook
