"""Formatting and parsing of a certificate's numbers, durations, dates and labels."""

from datetime import UTC, date, datetime, timedelta
from string import Formatter

import pytest

from services.hours.benefits.certificates.domain.certificate import (
    certificate_number,
    encode_base32,
    format_code,
    parse_code,
    parse_number,
)
from services.hours.benefits.certificates.domain.labels import (
    LABELS,
    PAGE_LABELS,
    format_date,
    format_duration,
    format_gender,
    format_spans,
    format_times,
)
from tests.unit.hours.attendances import ZONE


@pytest.mark.parametrize("labels", [LABELS, PAGE_LABELS])
def test_both_languages_have_the_same_labels_and_placeholders(
    labels: dict[str, dict[str, str]],
) -> None:
    assert labels["zh"].keys() == labels["en"].keys()
    for name in labels["zh"]:
        placeholders = [
            {placeholder for _, placeholder, _, _ in Formatter().parse(labels[language][name])}
            for language in labels
        ]
        assert placeholders[0] - {None} == placeholders[1] - {None}, name


@pytest.mark.parametrize(
    ("minutes", "zh", "en"),
    [
        (0, "0 分钟", "0 min"),
        (1, "1 分钟", "1 min"),
        (60, "1 小时", "1 h"),
        (148, "2 小时 28 分钟", "2 h 28 min"),
        (90_001, "1500 小时 1 分钟", "1500 h 1 min"),
    ],
)
def test_durations_are_never_rounded(minutes: int, zh: str, en: str) -> None:
    assert (format_duration(minutes, "zh"), format_duration(minutes, "en")) == (zh, en)


def test_dates_counts_genders_and_spans_are_localised() -> None:
    assert (format_date("2026-05-03", "zh"), format_date("2026-05-03", "en")) == (
        "2026年5月3日",
        "3 May 2026",
    )
    assert (format_times(1, "en"), format_times(2, "en"), format_times(1, "zh")) == (
        " once",
        " 2 times",
        " 1 次",
    )
    assert (
        format_gender("female", "zh"),
        format_gender("male", "en"),
        format_gender(None, "zh"),
    ) == ("女", "male", None)
    night = datetime(2026, 5, 3, 14, 0, tzinfo=UTC)
    spans = [[night, night + timedelta(hours=4)]]
    assert format_spans(spans, ZONE, "zh") == ["22:00–次日02:00"]
    assert format_spans(spans, ZONE, "en") == ["22:00–02:00 (next day)"]
    spans = [[night, night + timedelta(hours=28)]]
    assert format_spans(spans, ZONE, "zh") == ["22:00–5月5日02:00"]
    assert format_spans(spans, ZONE, "en") == ["22:00–5 May 02:00"]


def test_number_parsing_tolerates_case_and_separators() -> None:
    number = certificate_number(date(2026, 11, 21), "seed")
    assert number == certificate_number(date(2026, 11, 21), "seed")
    assert number != certificate_number(date(2026, 11, 21), "other seed")
    assert parse_number(f" {number.lower()} ") == number
    assert parse_number(number.replace("-", "")) == number
    for wrong in (
        "",
        "x",
        number + "0",
        number[:-1],
        "$gt",
        "20261121-UUUUUUUUUU",
        "2026112\u0661-0000000000",
    ):
        assert parse_number(wrong) is None


def test_code_parsing_tolerates_grouping_and_look_alike_letters() -> None:
    code = encode_base32(12345678901234567890, 16)
    assert len(code) == 16
    assert parse_code(format_code(code).lower()) == code
    assert parse_code("o1il") == "0111"
