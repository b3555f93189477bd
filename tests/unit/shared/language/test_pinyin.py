"""Readings taken from pypinyin's data file agree with the library itself."""

from random import Random

from pypinyin import Style, pinyin
from pypinyin.constants import PINYIN_DICT

from shared.language.pinyin import character_readings


def test_readings_match_the_library():
    sample = map(chr, Random(1).sample(sorted(PINYIN_DICT), 500))
    for character in [*"〇单吕略嗯呣欸𠮷", *sample]:
        [expected] = pinyin(character, style=Style.NORMAL, heteronym=True)
        assert list(character_readings(character) or character) == expected


def test_other_characters_have_no_reading():
    assert [character_readings(character) for character in 'a1"，ü😀'] == [()] * 6
