"""A sentence has those of its clauses that have something to tell."""

import pytest

from services.registers.reports.domain.sentences import Number, compose_sentence, render_text
from services.registers.reports.domain.yearly import HELP


@pytest.mark.parametrize(
    ("handled", "text"),
    [
        (99.5, "接待来信来访38人次、来电61人次，处理率99.5%。"),
        (100, "接待来信来访38人次、来电61人次，处理率100%。"),
        (605.05, "接待来信来访38人次、来电61人次。"),
    ],
)
def test_more_than_the_whole_is_not_told(handled: float, text: str) -> None:
    """As where requests were dealt with that nobody has reported yet."""
    numbers = {"visits": Number(38, "人次"), "calls": Number(61, "人次")}
    numbers |= {"legal_aid": Number(0, "人"), "handled": Number(handled, "%")}
    assert render_text(compose_sentence(HELP, numbers, "zh"), numbers, "zh", 5) == text
