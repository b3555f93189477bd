"""The figures that a recipient is asked for, with what is already known about each."""

from dataclasses import dataclass
from decimal import Decimal
from typing import Literal

from services.registers.context import Context
from services.registers.figures.domain.indicators import Indicator, sum_of
from services.registers.figures.views.indicators import Reading, read_indicators
from services.registers.notices_and_returns.domain.asks import asked_of, period_asked
from services.registers.notices_and_returns.domain.records import Answer, Asks, Return
from services.registers.notices_and_returns.views.tally import Tally, indicators_of
from shared.security.auth import Identity

Source = Literal["records", "entries", "answer"]
"""The records alone, the records with figures entered earlier, or this return's last answer."""


@dataclass(frozen=True, slots=True)
class Question:
    """An indicator to enter. Except ``collected``, the values are for the recipient's own part."""

    indicator: Indicator
    collected: Decimal | None
    counted: Decimal | None
    suggested: Decimal | None
    source: Source | None


def list_questions(
    record: Return, asks: Asks, collected: Tally, by: Identity, context: Context
) -> list[Question]:
    organisation = context.store.copies.known_organisation(record["organisation_id"])
    asked = asked_of(organisation, indicators_of(asks, context), context.settings.privacy_threshold)
    entered = [indicator for indicator in asked if indicator.kind != "ratio"]
    if not entered:
        return []
    standings = (line.standing for line in collected.lines)
    added = [row.organisation for row in standings if row.answer and not row.included_in]
    readings = read_indicators(entered, [organisation, *added], period_asked(asks), by, context)
    questions = []
    for indicator in entered:
        key = indicator.key
        reading, below = readings[organisation["_id"]][key], collected.totals.get(key)
        recorded_below = sum_of(readings[row["_id"]][key].recorded for row in added)
        counted = None if indicator.confidential else _less(reading.recorded, recorded_below)
        if previous := record["answer"]:
            is_comparable = previous["is_own_part"] == bool(record["collects"])
            suggestion = _after_answer(key, previous if is_comparable else None, counted)
        else:
            suggestion = _before_answer(indicator, reading, below, counted)
        questions.append(Question(indicator, below, counted, *suggestion))
    return questions


def _less(whole: Decimal | None, part: Decimal | None) -> Decimal | None:
    return None if whole is None else max(whole - (part or 0), Decimal(0))


def _before_answer(
    indicator: Indicator, reading: Reading, below: Decimal | None, counted: Decimal | None
) -> tuple[Decimal | None, Source | None]:
    """Suggest all that the answer will replace. An earlier stock says nothing of today's."""
    known = None if indicator.kind == "stock" else _less(reading.value, below)
    if known and known != counted:
        return known, "entries" if reading.has_entries else "records"
    return counted, None if counted is None else "records"


def _after_answer(
    key: str, previous: Answer | None, counted: Decimal | None
) -> tuple[Decimal | None, Source | None]:
    """Suggest the value that was sent, or the new count if the earlier one was sent unchanged."""
    sent = previous["own_figures"].get(key) if previous else None
    if previous and sent and (counted is None or sent != previous["counted"].get(key)):
        return Decimal(sent), "answer"
    return counted, None if counted is None else "records"
