"""The headline of an empty state, and the columns of a list of options."""

import pytest
from markupsafe import Markup

from shared.pages.markup import option_columns, split_headline


@pytest.mark.parametrize(
    ("text", "headline", "rest"),
    [
        ("暂无消息。通知会显示在这里。", "暂无消息。", "通知会显示在这里。"),
        ("No more than 1.5 hours. Try again.", "No more than 1.5 hours.", "Try again."),
        ("没有名称以“青。禾”开头的组织。", "", "没有名称以“青。禾”开头的组织。"),
        ("长" * 31 + "。", "", "长" * 31 + "。"),
        ("No <b>. Add <i>.", "No <b>.", "Add <i>."),
    ],
)
def test_only_a_short_first_sentence_becomes_the_headline(
    text: str, headline: str, rest: str
) -> None:
    parts = split_headline(text)
    assert Markup.escape(parts.headline).striptags() == headline
    assert Markup.escape(parts.rest).striptags() == rest


@pytest.mark.parametrize(
    ("label", "count", "classes"),
    [("周一上午", 5, ""), ("周一上午", 6, "options options-short"), ("长" * 19, 6, "")],
)
def test_only_many_short_options_stand_in_columns(label: str, count: int, classes: str) -> None:
    assert option_columns([("value", label)] * count) == classes
