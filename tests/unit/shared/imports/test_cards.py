"""The review divides its questions into cards, and asks them in a safe order."""

import pytest

from shared.imports.choices import KEEP, SKIP, Choices
from shared.imports.questions import Question, Tick, answer, ask_with_ticks
from shared.imports.review.cards import list_cards
from shared.imports.review.panel import split_question


def ask(key, count, options=2, group=None):
    offered = [answer(key, str(number), "", "") for number in range(options)]
    return Question(key, "", "", offered, group=group).to_json() | {"count": count}


def about_values(states):
    """Build a proposal with a value for each of + (ticked), - (unticked) and ? (undecided)."""
    ticks = [
        Tick(
            "",
            "",
            Choices(counted={"状态": {str(number): KEEP}}),
            Choices(counted={"状态": {str(number): SKIP}}),
            is_on=state != "-",
            is_open=state == "?",
        )
        for number, state in enumerate(states)
    ]
    return ask_with_ticks("counted", "", "", ticks).to_json() | {"count": 0}


@pytest.mark.parametrize(
    ("states", "expected"),
    [
        ("+-+", [("tick", [1], [0, 2])]),
        ("+??", [("tick", [1], [0]), ("tick", [2], [0])]),
        ("++", [("checklist", [0, 1], [])]),
        ("+--?", [("checklist", [1, 2, 0], []), ("tick", [3], [])]),
    ],
)
def test_each_doubtful_value_is_decided_and_ordinary_ones_go_with_it(states, expected):
    cards = list_cards([about_values(states)])
    assert [(card.kind, [*card.ticks], [*card.implied]) for card in cards] == expected


def test_a_misspelt_name_is_asked_before_everyone_is_added():
    group = ("跳过", "Skip")
    questions = [
        ask("add all", 3, options=1),
        ask("unknown 1", 1, group=group),
        ask("misspelt", 1),
        ask("unknown 2", 1, group=group),
        about_values("-"),
        ask("which year", 0),
    ]
    keys = [[item["key"] for item in card.questions] for card in list_cards(questions)]
    assert keys == [
        ["which year"],
        ["counted"],
        ["misspelt"],
        ["add all"],
        ["unknown 1", "unknown 2"],
    ]
    assert len(list_cards(questions, each=True)) == len(questions)


def test_a_question_mark_in_her_own_text_does_not_end_the_title():
    assert split_question("“在村吗？”是哪一项？可以不填。") == (
        "“在村吗？”是哪一项？",
        "可以不填。",
    )
