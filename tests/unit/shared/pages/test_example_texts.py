"""Pages show the example's content in their own language, and leave users' text alone."""

import tomllib

import pytest

from deploy.example.language import CATALOGUE
from shared.pages import example_texts
from shared.pages.example_texts import Translator, translate_lines

ENGLISH = {"儿童绘本共读": "Children's story time", "关爱儿童": "Children"}
TO_ENGLISH, TO_CHINESE = Translator(ENGLISH, "en"), Translator(ENGLISH, "zh")


def test_a_title_is_translated_inside_a_sentence_and_a_label():
    chinese = '<a aria-label="Open: 儿童绘本共读">邵琳 applied for 儿童绘本共读</a>'
    english = chinese.replace("儿童绘本共读", "Children&#39;s story time")
    assert TO_ENGLISH.translate_page(chinese) == english


def test_the_longest_english_phrase_wins_on_a_chinese_page():
    page = "<p>邵琳报名了Children&#39;s story time · Children</p>"
    assert TO_CHINESE.translate_page(page) == "<p>邵琳报名了儿童绘本共读 · 关爱儿童</p>"


@pytest.mark.parametrize(
    "page",
    [
        '<input name="title" value="儿童绘本共读"><input value="Children">',
        "<textarea>儿童绘本共读 Children</textarea>",
        '<a href="/?kind=Children&q=关爱儿童"></a>',
        "<p>儿童绘本共读第二期</p><p>Children first</p><p>Our Children</p>",
    ],
)
def test_form_values_addresses_and_longer_titles_stay_as_they_are(page):
    assert TO_ENGLISH.translate_page(page) == TO_CHINESE.translate_page(page) == page


def test_a_text_can_be_translated_line_by_line_before_it_is_shortened(monkeypatch):
    monkeypatch.setattr(example_texts, "_current_translator", lambda: TO_CHINESE)
    assert translate_lines("Children's story time\nMy own line") == "儿童绘本共读\nMy own line"


def test_each_english_phrase_of_the_example_has_one_chinese_original():
    phrases = list(tomllib.loads(CATALOGUE.read_text(encoding="utf-8")).values())
    assert [phrase for phrase in phrases if phrases.count(phrase) > 1] == []
