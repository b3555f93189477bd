"""Ask about the text of a rota that the reader did not use.

Each text is one question, however many turns it governs. Staff answer that it changes nothing
(YES), leave out all that it governs (SKIP), or tick the days that count. For the heading 上半月
(first half of the month) over the Mondays, they tick the first two Mondays. YES is not offered for
a text that contradicts the days that were read, such as 每周五（13日除外）.

Ticked days are stored as one answer: "2026-11-02,2026-11-09".
"""

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from datetime import date

from services.activities.staffing.duties.domain.rota_days import Calendar
from services.activities.staffing.duties.domain.rotas import (
    EACH,
    SKIP,
    YES,
    Issue,
    Rota,
    Unplaced,
    question_key,
)
from shared.rotas.records import COLOURED, LOST_ZERO, STRUCK, RotaReading, Slot, Turn, UnusedText

_ALL_TEXTS_KEY = question_key("texts", "", "")
# A missing signature or a 待定 (undecided) may turn out otherwise the next time.
_ABOUT_ONE_OCCASION = re.compile("[签勤到待?—]|可能")


def text_key(text: UnusedText) -> str:
    """Return the key of a text's question. A title's is the same whichever month it names."""
    return question_key("text", text.source, text.words if text.source == "title" else text.text)


def describe_mark(turn: Turn) -> tuple[str, str]:
    """Return the subject of the question about a turn's mark, and what tells equal ones apart."""
    subject = f"{turn.mark} ({turn.mark_words})" if turn.mark_words else turn.mark
    return subject, str(bool(turn.slot.shifts))


def list_remembered_keys(reading: RotaReading) -> set[str]:
    """Return the keys of the questions whose answers hold for the same text in a later rota."""
    remarks = {turn.remark for turn in reading.turns if not _ABOUT_ONE_OCCASION.search(turn.remark)}
    remark_keys = {question_key("remark", remark, "") for remark in remarks}
    marked = (turn for turn in reading.turns if not _ABOUT_ONE_OCCASION.search(turn.mark))
    mark_keys = {question_key("mark", *describe_mark(turn)) for turn in marked if turn.mark}
    text_keys = {text_key(text) for text in reading.unused if not _is_formatting(text)}
    return remark_keys | mark_keys | text_keys


def _is_formatting(text: UnusedText) -> bool:
    """Check for a strike, a colour or a lost zero, whose question is never joined or remembered."""
    return text.text == STRUCK or text.words == LOST_ZERO or text.text.startswith(COLOURED)


def _gives_turn(text: UnusedText, turn: Turn) -> bool:
    """Check for a turn's own cell, day, heading or legend, and not a reason among the remarks."""
    if _is_formatting(text):
        return False
    if text.source == "note":
        return bool(turn.mark_words) and turn.mark_words in text.text.upper()
    if text.source == "cell":
        return text.where == turn.where
    return text.source in ("heading", "days")


def write_ticks(days: Iterable[date]) -> str:
    return ",".join(day.isoformat() for day in sorted(set(days)))


def get_answer(rota: Rota, key: str) -> str:
    """Return the answer about a text, or "". Another month's ticks say nothing about this one."""
    answer = rota["answers"].get(key, "")
    return answer if answer in (YES, SKIP) or answer.startswith(rota["month"]) else ""


def find_issue(rota: Rota, question: Issue, day: date) -> Issue | None:
    """Return the question as open or as skipped, or None if its answer lets this day count."""
    answer = get_answer(rota, question.key)
    if answer == YES or day.isoformat() in answer:
        return None
    return replace(question, is_skipped=bool(answer))


class TextQuestions:
    """The questions about one rota's unused text. ``days`` are the duty's in the month."""

    def __init__(
        self, rota: Rota, turns: Sequence[Turn], calendar: Calendar, days: Iterable[date]
    ) -> None:
        self._rota = rota
        self._calendar = calendar
        self._days = tuple(days)
        slots: dict[UnusedText, set[Slot]] = defaultdict(set)
        for turn in turns:
            for text in turn.unused:
                slots[text].add(replace(turn.slot, shifts=()))
        self._keys = {text: text_key(text) for text in slots}
        # The reader may have the wrong days altogether, as for 周末除外 (except weekends). If a
        # text gives all its turns the same days, any day can be ticked in their place.
        self._redatable = {
            text
            for text in slots
            if (text.source == "days" or text.needs_days) and len(slots[text]) == 1
        }

    def list_ticked(self, turn: Turn) -> list[date]:
        """Return the days that staff have ticked in place of those that were read."""
        texts = self._redatable.intersection(turn.unused)
        answers = [get_answer(self._rota, self._keys[text]) for text in texts]
        return [day for day in self._days if any(day.isoformat() in ticks for ticks in answers)]

    def list_issues(self, turn: Turn, day: date) -> list[Issue]:
        """Return the answer that leaves the turn out on this day, or else its open questions.

        Leave waits for no answer, since it must keep its person out of the shift meanwhile.
        ``list_leave_questions`` has its questions.
        """
        issues = list(self._find_issues(turn, day))
        skipped = [issue for issue in issues if issue.is_skipped]
        return skipped[:1] if skipped or turn.is_off else issues

    def list_leave_questions(self, turn: Turn, day: date) -> list[Issue]:
        """Return the open questions about the words and headings that give a leave."""
        if not turn.is_off:
            return []
        issues = self._find_issues(turn, day)
        return [issue for issue in issues if issue.text and _gives_turn(issue.text, turn)]

    def _find_issues(self, turn: Turn, day: date) -> Iterator[Issue]:
        for text in turn.unused:
            is_governed = not text.days or any(
                self._calendar.may_include(slot, day) for slot in text.days
            )
            if is_governed:
                days = self._days if text in self._redatable else (day,)
                key = self._keys[text]
                options = (SKIP,) if text.needs_days else (YES, SKIP)
                question = Issue("text", text.text, options, key, text=text, days=days)
                if issue := find_issue(self._rota, question, day):
                    yield issue


def join_questions(rota: Rota, rows: Sequence[Unplaced]) -> list[Unplaced]:
    """Make one question of the open ones that are not pressing, until staff answer EACH."""
    keys = {
        row.issue.key
        for row in rows
        if (text := row.issue.text)
        and not (text.is_pressing or _is_formatting(text) or row.issue.is_skipped)
    }
    if len(keys) < 2 or rota["answers"].get(_ALL_TEXTS_KEY) == EACH:
        return list(rows)
    joined = Issue("texts", options=(YES, EACH), key=_ALL_TEXTS_KEY)
    return [
        replace(row, issue=replace(joined, text=row.issue.text)) if row.issue.key in keys else row
        for row in rows
    ]
