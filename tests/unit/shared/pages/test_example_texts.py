"""Pages show the example's content in their own language, and leave users' text alone."""

import tomllib

import pytest
from flask import Flask, Response
from werkzeug.datastructures import MultiDict

from deploy.example.language import CATALOGUE
from shared.pages import example_texts
from shared.pages.example_texts import Translator, translate_lines
from tests.support.pages import fields_of

ENGLISH = {"儿童绘本共读": "Children's story time", "关爱儿童": "Children"}
TO_ENGLISH, TO_CHINESE = Translator(ENGLISH, "en"), Translator(ENGLISH, "zh")


def test_a_title_is_translated_inside_a_sentence_and_a_label():
    chinese = '<a aria-label="Open: 儿童绘本共读">邵琳 applied for 儿童绘本共读</a>'
    english = chinese.replace("儿童绘本共读", "Children&#39;s story time")
    assert TO_ENGLISH.translate_page(chinese) == english


def test_a_guide_page_has_its_frame_translated_but_not_its_text(monkeypatch):
    monkeypatch.setattr(example_texts, "_current_translator", lambda: TO_ENGLISH)
    page = Response('<nav>关爱儿童</nav><main id="content">关爱儿童</main>')
    with Flask(__name__).test_request_context("/office/guide/hours"):
        html = example_texts.translate_response(page).get_data(as_text=True)
    assert html == '<nav>Children</nav><main id="content">关爱儿童</main>'


def test_the_longest_english_phrase_wins_on_a_chinese_page():
    page = "<p>邵琳报名了Children&#39;s story time · Children</p>"
    assert TO_CHINESE.translate_page(page) == "<p>邵琳报名了儿童绘本共读 · 关爱儿童</p>"


@pytest.mark.parametrize(
    "page",
    [
        '<input name="title" value="儿童绘本共读"><input value="Children">',
        "<option>关爱儿童</option><option selected>Children</option>",
        "<textarea>儿童绘本共读 Children</textarea>",
        '<a href="/?kind=Children&q=关爱儿童"></a>',
        "<p>儿童绘本共读第二期</p><p>Children first</p><p>Our Children</p>",
    ],
)
def test_form_values_addresses_and_longer_titles_stay_as_they_are(page):
    assert TO_ENGLISH.translate_page(page) == TO_CHINESE.translate_page(page) == page


def test_a_form_shows_translations_and_posts_what_is_stored_or_was_typed():
    page = TO_ENGLISH.translate_page(
        '<form method="post"><input name="title" value="儿童绘本共读">'
        '<input value="关爱儿童" type="hidden" name="kind"><input name="own" value="Children">'
        '<textarea name="about">关爱儿童</textarea></form>'
    )
    form = MultiDict(fields_of(page))
    assert (form["title"], form["kind"]) == ("Children's story time", "关爱儿童")
    form["about"] += "\r\nMy own line"
    assert TO_ENGLISH.restore_form(form).to_dict() == {
        "title": "儿童绘本共读",
        "kind": "关爱儿童",
        "own": "Children",
        "about": "关爱儿童\r\nMy own line",
    }


def test_a_name_loses_its_language_tag_and_its_mask_gets_a_latin_initial():
    page = '<b lang="zh-CN">王小梅</b>王*梅, 张**'
    translated = Translator({"王小梅": "Wang Xiaomei"}, "en").translate_page(page)
    assert translated == "<b>Wang Xiaomei</b>W**, 张**"


def test_a_text_can_be_translated_line_by_line_before_it_is_shortened(monkeypatch):
    monkeypatch.setattr(example_texts, "_current_translator", lambda: TO_CHINESE)
    assert translate_lines("Children's story time\nMy own line") == "儿童绘本共读\nMy own line"


def test_each_english_phrase_of_the_example_has_one_chinese_original():
    phrases = list(tomllib.loads(CATALOGUE.read_text(encoding="utf-8")).values())
    assert [phrase for phrase in phrases if phrases.count(phrase) > 1] == []


def test_a_phrase_with_quotation_marks_is_translated_inside_others():
    translator = Translator({"“两癌”讲座": "Cancer talk"}, "en")
    assert translator.translate_page("<p>Under “‘两癌’讲座”</p>") == "<p>Under “Cancer talk”</p>"
