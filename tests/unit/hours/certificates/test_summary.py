"""The summary by activity and the notes on a certificate's first page."""

import pytest

from services.hours.benefits.certificates.domain.front import HolderDocument, word_front
from services.hours.benefits.certificates.domain.summary import summarise_by_activity
from tests.unit.hours.certificates.papers import imported, paper, service


def rows_of(certificate):
    return [tuple(row.values()) for row in summarise_by_activity(certificate)]


@pytest.mark.parametrize(
    ("count", "last"), [(1, ("活动1", 1, 1)), (6, ("活动1", 1, 1)), (7, ("其他2项", 2, 3))]
)
def test_largest_activities_come_first_and_the_rest_share_a_row(count: int, last: tuple) -> None:
    certificate = paper([service(f"活动{n}", minutes=n) for n in range(1, count + 1)])
    rows = rows_of(certificate)
    assert (rows[0][0], rows[-1]) == (f"活动{count}", last)
    assert sum(row[1] for row in rows) == count
    assert sum(row[2] for row in rows) == certificate["minutes"]


def test_shift_with_a_check_in_and_a_back_entry_counts_once_even_if_it_was_renamed() -> None:
    first = service("值班", 60)
    rest = service("妇女之家值班", 30, turnout=first["turnout"], back_entry=True)
    assert rows_of(paper([first, rest])) == [("值班", 1, 60), ("妇女之家值班", 0, 30)]


def test_imported_day_joins_the_activity_of_its_title() -> None:
    imports = [imported("2019-03-05", 45, title="值班"), imported("2019-03-06", 20)]
    assert rows_of(paper([service("值班", 60)], imports)) == [
        ("值班", 2, 105),
        ("导入的历史时长", 1, 20),
    ]


def test_hours_without_a_day_leave_the_times_unstated_and_honorary_ones_stand_apart() -> None:
    imports = [imported(None, 600), imported("2019", 90, title="值班", honorary=True)]
    front = word_front(paper([service("值班", 60)], imports))
    assert front.headings == ["服务内容", "服务时间"]
    assert front.rows == [
        ["导入的历史时长", "10 小时"],
        ["荣誉时数", "1 小时 30 分钟"],
        ["值班", "1 小时"],
    ]
    assert front.statement == "参加志愿服务，服务时间共计"


def test_first_page_says_what_qualifies_its_total() -> None:
    services = [service("值班", 61, back_entry=True), service("值班", 60, day=1, in_notice=True)]
    front = word_front(paper(services, [imported("2019-03-05", 60)], language="en", left_out=2))
    assert front.total == [(3, "hours"), (1, "minute")]
    for note in ("1 h 1 min entered afterwards and 1 h imported", "of issue: 1.", "decided: 2."):
        assert note in front.notes


def test_id_number_is_labelled_with_its_document_and_kept_out_of_logs() -> None:
    passport = HolderDocument("passport", "E12345678")
    assert word_front(paper([service("值班")]), passport).details[-1] == "护照号码：E12345678"
    assert "E12345678" not in repr(passport)
