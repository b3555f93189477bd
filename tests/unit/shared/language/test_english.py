"""English words that go with a number."""

from itertools import pairwise

import pytest

from services.registers.reports.domain import yearly
from services.registers.reports.domain.sentences import (
    Number,
    Sentence,
    compose_sentence,
    render_text,
)
from shared.language.english import agree

TEXT = "[woman|women] on {} day[s], [it is|they are] counted"


@pytest.mark.parametrize(
    ("number", "said"),
    [
        (0, "women on {} days, they are counted"),
        (1, "woman on {} day, it is counted"),
        (1.5, "women on {} days, they are counted"),
    ],
)
def test_they_fit_it(number: float, said: str) -> None:
    assert agree(TEXT, number) == said


@pytest.mark.parametrize(
    "sentence",
    [
        *yearly.BEFORE_THE_PLAN,
        yearly.plan_item_sentence("key", "Talks", ("leaflet",)),
        *yearly.AFTER_THE_PLAN,
    ],
    ids=lambda one: str(one.name),
)
def test_no_sentence_of_a_report_counts_one_as_many(sentence: Sentence) -> None:
    numbers = {clause.name: Number(1, clause.unit) for clause in sentence.clauses}
    said = render_text(compose_sentence(sentence, numbers, "en"), numbers, "en", 5)
    assert "[" not in said
    words = said.replace(",", " ").replace(".", " ").split()
    words = [word for word in words if not word.endswith("'s")]  # "1 children's home" counts homes
    after = [word for one, word in pairwise(words) if one == "1"]
    assert not [word for word in after if word.endswith("s") or word in ("people", "women")], said
