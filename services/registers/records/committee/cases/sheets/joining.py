"""Ask when a member took office if her row has a note such as 2025年3月增补 (co-opted)."""

from contextlib import suppress

from services.registers.records.committee import domain
from services.registers.records.committee.cases.sheets.columns import parse_day
from services.registers.records.committee.cases.sheets.interpret import DATE_IN_TEXT
from services.registers.records.committee.cases.sheets.seats import RowAgainstTitle
from shared.cases import Record
from shared.ids import id_from
from shared.imports.importer import ParsedRow
from shared.imports.questions import ask_to_choose
from shared.parsing.periods import parse_span
from shared.refusal import Invalid, Refusal
from shared.storage.mongo import Document
from shared.time.periods import first_day, last_day


def settle_joining(row: ParsedRow, note: str, term: Record, today: str) -> Document:
    """Ask when a member took office, unless her note is about a time outside the term so far.

    Return her ``entry`` and ``joined_on``, or {} if she was elected with the term. Until there is a
    valid answer, raise the question. It offers the note's date and also accepts a typed one.
    """
    key = f"joining {id_from(term['_id'], note)}"  # once for all rows that say the same
    entry = "substitute" if "替补" in note else "co_opted"
    zh, en = domain.ENTRIES[entry]
    start = term["starts"]
    labels = {}
    with suppress(Invalid):
        dated = DATE_IN_TEXT.search(note)
        period = parse_span(dated[0] if dated else note).first
        if str(last_day(period)) <= start:
            return {}
        day = max(str(first_day(period)), start)
        if day > today:
            return {}
        labels[day] = f"按 {day} {zh}登记", f"{en}, recorded from {day}"
    if (text := row.answers.get(key)) == "elected":
        return {}
    error: Refusal = RowAgainstTitle(field="joined_on")
    try:
        if text:
            joining = {"entry": entry, "joined_on": parse_day(text, ())}
            domain.check_joining(joining, term, today)
            return joining
    except Refusal as refusal:
        error = refusal
    labels["elected"] = f"换届时当选（{start}）", f"Elected with the term ({start})"
    quoted = f"“{note[:40]}”"
    zh = f"{quoted}：从哪一天起任职？"
    en = f"{quoted}: on which day did she take office?"
    raise error.asking(ask_to_choose(key, zh, en, labels)._replace(typed=("answers", key)))
