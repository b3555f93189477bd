"""Convert what was read from a rota to its stored form, and back."""

from collections.abc import Mapping

from services.activities.staffing.duties.domain.rotas import (
    Rota,
    StoredSlot,
    StoredText,
    StoredTurn,
)
from shared.parsing.days_in_text import Day
from shared.rotas.records import RotaReading, Slot, Turn, UnusedText

_MAX_OTHER_TEXTS = 50  # that govern no turn


def store_reading(reading: RotaReading) -> tuple[list[StoredTurn], list[StoredText]]:
    """Return the turns and the unused texts. A title is stored once, however many turns it has."""
    governing = dict.fromkeys(text for turn in reading.turns for text in turn.unused)
    others = [text for text in reading.unused if text not in governing]
    positions = {text: at for at, text in enumerate([*governing, *others[:_MAX_OTHER_TEXTS]])}
    turns = [_store_turn(turn, positions) for turn in reading.turns]
    return turns, [_store_text(text) for text in positions]


def load_reading(rota: Rota) -> RotaReading:
    texts = [_load_text(stored) for stored in rota.get("unused_text", ())]
    return RotaReading([_load_turn(stored, texts) for stored in rota["turns"]], texts)


def list_turn_texts(turn: Turn) -> list[str]:
    """Return all that a turn quotes from its file, in the order in which it is stored."""
    return [
        *(turn.where, turn.name, turn.label, turn.venue),
        *(turn.hint, turn.remark, turn.mark, turn.mark_words),
    ]


def _store_turn(turn: Turn, positions: Mapping[UnusedText, int]) -> StoredTurn:
    return {
        "texts": list_turn_texts(turn),
        "slot": _store_slot(turn.slot),
        "is_off": turn.is_off,
        "role": turn.role,
        "done": [],
        "unused": [positions[text] for text in turn.unused],
    }


def _load_turn(stored: StoredTurn, texts: list[UnusedText]) -> Turn:
    where, name, label, venue, hint, remark, mark, mark_words = stored["texts"]
    return Turn(
        where=where,
        name=name,
        slot=_load_slot(stored["slot"]),
        is_off=stored["is_off"],
        role=stored["role"],
        label=label,
        venue=venue,
        hint=hint,
        remark=remark,
        mark=mark,
        mark_words=mark_words,
        unused=tuple(texts[at] for at in stored.get("unused", ())),
    )


def _store_text(text: UnusedText) -> StoredText:
    return {
        "texts": [text.where, text.text, text.words],
        "source": text.source,
        "is_pressing": text.is_pressing,
        "needs_days": text.needs_days,
        "slots": [_store_slot(slot) for slot in text.days],
    }


def _load_text(stored: StoredText) -> UnusedText:
    where, text, words = stored["texts"]
    days = tuple(map(_load_slot, stored["slots"]))
    needs_days = stored.get("needs_days", False)
    return UnusedText(stored["source"], where, text, words, stored["is_pressing"], days, needs_days)


def _store_slot(slot: Slot) -> StoredSlot:
    return {
        "days": [list(day) for day in (slot.first, slot.last) if day],
        "weekdays": list(slot.weekdays),
        "shifts": list(slot.shifts),
        "year": slot.year,
        "months": list(slot.months),
        "week": slot.week,
        "week_label": slot.week_label,
        "is_weekly": slot.is_weekly,
    }


def _load_slot(stored: StoredSlot) -> Slot:
    days = [Day(*numbers) for numbers in stored["days"]]
    return Slot(
        first=days[0] if days else None,
        last=days[1] if days[1:] else None,
        weekdays=tuple(stored["weekdays"]),
        shifts=tuple(stored["shifts"]),
        year=stored["year"],
        months=tuple(stored["months"]),
        week=stored["week"],
        week_label=stored["week_label"],
        is_weekly=stored["is_weekly"],
    )
