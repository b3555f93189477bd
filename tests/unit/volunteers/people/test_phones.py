"""Parsing and masking phone numbers."""

from typing import Any

import pytest

from shared.parsing.phones import PhoneUnreadable, mask_phone, national_digits, parse_phone


@pytest.mark.parametrize(
    "text",
    [
        "13800138000",
        "１３８００１３８０００",
        13800138000,
        13800138000.0,
        "13800138000.0",
        "+86 138-0013-8000",
        "8613800138000",
        "（138）00138000",
    ],
)
def test_phone_is_normalised(text: object) -> None:
    assert parse_phone(text, "CN") == "+8613800138000"


@pytest.mark.parametrize(
    "text",
    [
        "",
        "12345",
        "1.38E+10",
        "1-800-FLOWERS",
        True,
        None,
        1.5,
        float("nan"),
        1e300,
        {"$ne": 1},
        -5,
    ],
)
def test_invalid_phone_is_refused(text: Any) -> None:
    with pytest.raises(PhoneUnreadable):
        parse_phone(text, "CN")


def test_landline_and_foreign_numbers_are_parsed_and_mobiles_masked() -> None:
    assert parse_phone("0571-88001234", "CN") == "+8657188001234"
    assert parse_phone("+852 9123 4567", "CN") == "+85291234567"
    assert national_digits("+8657188001234") == "057188001234"
    assert mask_phone("+8613800138000") == "138****8000"
    assert mask_phone(None) is None


@pytest.mark.parametrize("region", ["CN", "US"])
def test_every_mobile_prefix_is_read_as_the_library_reads_it(region: str) -> None:
    def read(text: str) -> tuple[str, str] | None:
        try:
            phone = parse_phone(text, region)
        except PhoneUnreadable:
            return None
        return phone, national_digits(phone)

    for prefix in range(1200, 2000, 5):
        for code in ("", "+86"):
            found = read(f"{code}{prefix}0138000")
            assert found == read(f"{code}{prefix} 0138000")  # a space leaves it to the library
            if found:
                assert found[1] == national_digits(f"{found[0][:-1]} 0")


@pytest.mark.parametrize(
    ("phone", "mask"),
    [
        ("+85291234567", "****4567"),
        ("+12025550123", "20****0123"),
        ("+8657188001234", "057*****1234"),
    ],
)
def test_a_mask_hides_at_least_four_digits(phone: str, mask: str) -> None:
    assert mask_phone(phone) == mask
