"""Numbers in Chinese characters."""

from shared.language.numerals import chinese_numeral, star_name


def test_numbers_from_1_to_99_are_written_in_characters() -> None:
    written = [chinese_numeral(number) for number in (0, 1, 10, 12, 20, 99, 100)]
    assert written == ["0", "一", "十", "十二", "二十", "九十九", "100"]


def test_a_star_rating_is_named_in_both_languages() -> None:
    assert (star_name(2, "zh"), star_name(2, "en")) == ("二星级", "2-star")
