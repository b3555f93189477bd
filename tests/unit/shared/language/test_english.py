"""English singular and plural forms agree with their number."""

from itertools import pairwise

import pytest

from services.registers.reporting.work_reports.domain import yearly
from services.registers.reporting.work_reports.domain.pieces import Number, render_text
from services.registers.reporting.work_reports.domain.sentences import Sentence, compose_sentence
from shared.language.english import agree

TEXT = "[woman|women] on {} day[s], [it is|they are] counted"


@pytest.mark.parametrize(
    ("number", "expected"),
    [
        (0, "women on {} days, they are counted"),
        (1, "woman on {} day, it is counted"),
        (1.5, "women on {} days, they are counted"),
    ],
)
def test_words_agree_with_the_number(number: float, expected: str) -> None:
    assert agree(TEXT, number) == expected


@pytest.mark.parametrize(
    "sentence",
    [
        *yearly.BEFORE_THE_PLAN,
        yearly.plan_item_sentence("key", "Talks", ("leaflet",)),
        *yearly.AFTER_THE_PLAN,
    ],
    ids=lambda sentence: str(sentence.name),
)
def test_no_report_sentence_uses_a_plural_for_one(sentence: Sentence) -> None:
    numbers = {name: Number(1, clause.unit) for name, clause in sentence.by_figure_name.items()}
    text = render_text(compose_sentence(sentence, numbers, "en"), numbers, "en")
    assert "[" not in text
    words = text.replace(",", " ").replace(".", " ").split()
    words = [word for word in words if not word.endswith("'s")]  # "1 children's home" counts homes
    after = [word for previous, word in pairwise(words) if previous == "1"]
    assert not [word for word in after if word.endswith("s") or word in ("people", "women")], text
