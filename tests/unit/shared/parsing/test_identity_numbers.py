"""An ID number is recognised however it is spaced, and other numbers are not taken for one."""

import pytest

from shared.imports.masking import mask_ids, mask_joined_cells
from shared.parsing.identity_numbers import has_identity_number, redact


@pytest.mark.parametrize(
    "number",
    [
        "11010519491231002X",
        "110105 19491231 002X",
        "110105-1949-12-31-002x",
        "1101 0519 4912 3100 2X",
        "110105　19491231　002X",
        "110105.19491231.002X",
        "１１０１０５１９４９１２３１００２Ｘ",
        "110105\n19491231\n0021",
    ],
)
def test_every_spacing_is_found_redacted_and_masked(number):
    text = f"户主{number}，东街"
    assert has_identity_number(text)
    assert redact(text) == "户主***，东街"
    assert not has_identity_number(mask_ids(text))


@pytest.mark.parametrize(
    "text",
    [
        "2026-03-12 2026-03-15",
        "13800138000 13900139000",
        "0571-88886666 转 1234",
        "91330106MA27XYZ01K",
        "120.155070, 30.274084",
    ],
)
def test_other_numbers_are_not_id_numbers(text):
    assert not has_identity_number(text)


def test_neighbouring_cells_are_not_masked_as_one_number():
    text = "章国英 330603202601 · 2026-11-08 敬老 3 小时"
    assert mask_ids(text) != text
    assert mask_joined_cells(text, ["章国英", "2026-11-08", "敬老", "3"]) == text


@pytest.mark.parametrize("gap", ["", " ", "·", " · "])
def test_a_number_within_one_of_several_cells_is_masked(gap):
    number = gap.join(["110105", "19491231", "002X"])
    masked = mask_joined_cells(f"章国英 · {number} · 敬老", ["章国英", number, "敬老"])
    assert masked == f"章国英 · {'*' * (len(number) - 2)}2X · 敬老"
