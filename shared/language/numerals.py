"""Write numbers in Chinese characters."""

_DIGITS = "零一二三四五六七八九"


def chinese_numeral(number: int) -> str:
    """Write 1 to 99 in Chinese, and other numbers in digits."""
    if not 0 < number < 100:
        return str(number)
    tens, ones = divmod(number, 10)
    return _DIGITS[tens] * (tens > 1) + "十" * (tens > 0) + _DIGITS[ones] * (ones > 0)


def star_name(star: int, language: str) -> str:
    """Name a star rating: 一星级, or the adjective "1-star"."""
    return f"{chinese_numeral(star)}星级" if language == "zh" else f"{star}-star"
