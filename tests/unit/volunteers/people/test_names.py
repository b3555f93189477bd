"""Names are normalised, and can be searched by any part or by pinyin."""

from contextlib import suppress

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from services.volunteers.core.records.domain.formats import (
    NameUnreadable,
    name_suffixes,
    normalise_query,
    parse_name,
)
from services.volunteers.core.records.store.spelling import readings
from shared.storage.names import normalise_name

HAN = st.text(st.sampled_from("王芳欧阳娜单于买提〇龘𠮷"), min_size=2, max_size=6)
WORD = st.text(st.sampled_from("abcdeéüñзоя"), min_size=1, max_size=8)
BLANKS = st.sampled_from(["", " ", "\u3000", "\u00a0 "])
DOTS = st.sampled_from("·•‧・･．.")


@settings(max_examples=200, deadline=None, derandomize=True)
@given(HAN, st.lists(BLANKS, min_size=6, max_size=6))
def test_spaces_in_a_chinese_name_are_removed(name: str, blanks: list[str]) -> None:
    text = "".join(blank + character for blank, character in zip(blanks, name, strict=False))
    assert parse_name(text) == name


@settings(max_examples=100, deadline=None, derandomize=True)
@given(HAN, HAN, DOTS, BLANKS)
def test_middle_dots_are_normalised(first: str, last: str, dot: str, blank: str) -> None:
    assert parse_name(f"{first}{blank}{dot}{blank}{last}") == f"{first}·{last}"


@settings(max_examples=200, deadline=None, derandomize=True)
@given(st.lists(WORD, min_size=2, max_size=4))
def test_other_names_keep_their_words_and_are_found_by_each(words: list[str]) -> None:
    name = parse_name("  ".join(words))
    assert name == " ".join(words)
    for word in words:
        assert any(suffix.startswith(normalise_query(word)) for suffix in name_suffixes(name))


@settings(max_examples=200, deadline=None, derandomize=True)
@given(HAN, st.data())
def test_any_part_of_a_chinese_name_finds_it(name: str, data: st.DataObject) -> None:
    start = data.draw(st.integers(0, len(name) - 1))
    text = name[start : data.draw(st.integers(start + 1, len(name)))]
    assert any(
        suffix.startswith(normalise_query(text)) for suffix in name_suffixes(parse_name(name))
    )


@settings(max_examples=500, deadline=None, derandomize=True)
@given(st.text(max_size=60))
def test_any_text_is_refused_or_normalised_idempotently(text: str) -> None:
    with suppress(NameUnreadable):
        name = parse_name(text)
        assert parse_name(name) == name
        assert 1 <= len(name) <= 50


@pytest.mark.parametrize("text", ["", "13800138000", "王芳=1+1", "·", "王\x00芳", "a" * 51])
def test_unreadable_name_is_refused(text: str) -> None:
    with pytest.raises(NameUnreadable):
        parse_name(text)


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("王 小芳", "王小芳"),
        (" 阿依古丽•买买提 ", "阿依古丽·买买提"),
        ("𠮷永小百合", "𠮷永小百合"),
        ("Anna  O’Brien", "Anna O'Brien"),
        ("Ｊｏｈｎ", "John"),
        ("Zoë", "Zoë"),
    ],
)
def test_name_is_normalised(text: str, expected: str) -> None:
    assert parse_name(text) == expected


@pytest.mark.parametrize(
    "text", ["", "  ", "王3芳", "·", "<b>王", "王" * 51, "a\x00b", "😀", "=1+1"]
)
def test_blank_or_invalid_name_is_refused(text: str) -> None:
    with pytest.raises(NameUnreadable):
        parse_name(text)


def test_name_suffixes_are_listed_for_search() -> None:
    assert name_suffixes("王小芳") == ["王小芳", "小芳", "芳"]
    assert name_suffixes("Anna Maria Lee") == ["anna maria lee", "maria lee", "lee"]


@pytest.mark.parametrize(
    ("name", "likeliest", "alternative"),
    [
        ("王小芳", "wangxiaofang", "wxf"),
        ("单于", "shanyu", "danyu"),
        ("仇英", "qiuying", "chouying"),
        ("解晓东", "xiexiaodong", "jiexiaodong"),
        ("曾志伟", "zengzhiwei", "cengzhiwei"),
        ("区海伦", "ouhailun", "quhailun"),
        ("吕布", "lvbu", "lb"),
        ("Zoë Müller", "zoemuller", "zm"),
    ],
)
def test_pinyin_lists_the_likeliest_reading_first(
    name: str, likeliest: str, alternative: str
) -> None:
    spellings = readings(name)
    assert spellings[0] == likeliest
    assert alternative in spellings
    assert len(spellings) <= 48
    assert len(set(spellings)) == len(spellings)


def test_tones_case_and_hyphens_are_ignored_in_search() -> None:
    assert normalise_name("Wáng Xiǎo-Fāng") == "wangxiaofang"
