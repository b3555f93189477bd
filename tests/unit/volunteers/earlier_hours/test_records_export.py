"""The export of the five kinds of record reads back as the hours that it lists."""

import pytest

from services.hours.reporting.reports.domain import (
    EVALUATION,
    SERVICE,
    TRAINING,
    column_headings,
    sheet_title,
)
from tests.unit.volunteers.earlier_hours.files import read, workbook

RELEASED_COLUMNS = 11
SERVED = [
    "2026-05-04",
    "敬老",
    "助老",
    "陪伴",
    "柯桥区妇联",
    "2026-05-04 09:00",
    "2026-05-04 11:30",
]
ROWS = {
    SERVICE: [
        ["V000001", "王秀英", *SERVED, 148, 0, 2.47, "a-000"],
        ["V000002", "李芳", *SERVED, 0, 120, 2, "b-000"],
    ],
    TRAINING: [["V000001", "王秀英", "急救", "包扎", 90, "柯桥区妇联", "2026-05-01"]],
    EVALUATION: [["V000001", "王秀英", "敬老", "服务对象", "周", 5, "好", "2026-05-04", "否"]],
}


@pytest.mark.parametrize(
    ("language", "width"), [("zh", None), ("en", None), ("en", RELEASED_COLUMNS)]
)
def test_only_the_services_count_and_in_their_own_unit(language, width):
    sheets = [
        (
            sheet_title(kind, language),
            [row[:width] for row in (column_headings(kind, language), *rows)],
        )
        for kind, rows in ROWS.items()
    ]
    reading = read(workbook(*sheets))
    assert [(name, amount.minutes) for name, amount in reading.amounts] == [
        ("王秀英", 148),
        ("李芳", 120),
    ]
    assert reading.warnings == set()
