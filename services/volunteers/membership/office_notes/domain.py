"""Rules for writing a note, adding a list's remark to it, and shortening it for a rota.

A note is stored in parts, each with the organisation that she belonged to when it was written. A
remark in an imported list is a text like 周三不行 (not on Wednesdays).
"""

import re
from collections.abc import Sequence

from services.volunteers.core.records.domain.types import OfficeNote, Volunteer, VolunteerChanges
from shared.ids import id_from
from shared.parsing.personal_numbers import ID_NUMBER
from shared.refusal import Invalid

MAX_LENGTH = 2000
_MAX_REMEMBERED = 200
_MAX_EXCERPT = 40
_DELICATE = re.compile(
    "暴|被打|挨打|殴|虐|性侵|骚扰|保护令|庇护|躲|保密|[别勿不].{0,6}(?:知道|告诉|外传)"
    "|离[异婚]|分居|丧偶|单亲|失独|再婚|孕|流产|病|癌|瘤|症|炎|残|[化放]疗|手术|住院|透析|抑郁"
    "|精神|血压|艾滋|乙肝|低保|特困|贫困|欠|债|刑|矫正|毒|赌|[信上]访"
    "|abus|violen|divorc|widow|pregnan|cancer|disab|depress|hospital|\\bill(?:ness)?\\b",
    re.I,
)


class NoteHasIdNumber(Invalid):
    zh = "备注会随数据迁出，请不要填写证件号码。证件号码请在“更正证件”中登记。"
    en = "Move out exports notes, so one cannot hold an ID number. Use “Update ID document”."


def join_notes(notes: Sequence[OfficeNote]) -> str:
    return "\n".join(note["text"] for note in notes)


def rewrite(person: Volunteer, seen: Sequence[OfficeNote], text: str) -> VolunteerChanges:
    """Replace the notes that the writer can read. Raises NoteHasIdNumber."""
    if text == join_notes(seen):
        return {}
    if ID_NUMBER.search(text):
        raise NoteHasIdNumber(field="note")
    notes = [note for note in person.get("office_notes", ()) if note not in seen]
    if text:
        notes.append(OfficeNote(organisation_id=person["organisation_id"], text=text))
    return {"office_notes": notes}


def add_remark(person: Volunteer, remark: str) -> VolunteerChanges:
    """Return the change, if any, that appends a list's remark to the note.

    Nothing is overwritten, and a line is taken only once: if 周三不行 was imported and then
    deleted, no list brings it back. Whatever exceeds MAX_LENGTH is cut from the remark.
    """
    notes = list(person.get("office_notes", ()))
    taken = person.get("imported_remarks", [])
    written = join_notes(notes).splitlines()
    lines = [
        line
        for line in ID_NUMBER.sub("***", remark).splitlines()
        if line not in written and _fingerprint(person, line) not in taken
    ]
    room = MAX_LENGTH - len(join_notes(notes)) - bool(notes)
    text = "\n".join(lines).strip()
    if not text or room < 1:
        return {}
    text = _shorten(text, room)
    notes.append(OfficeNote(organisation_id=person["organisation_id"], text=text))
    taken = [*taken, *(_fingerprint(person, line) for line in lines if line)]
    return {"office_notes": notes, "imported_remarks": taken[-_MAX_REMEMBERED:]}


def is_delicate(text: str) -> bool:
    """Check for words about abuse, divorce, illness and the like, which a rota must not show."""
    return bool(_DELICATE.search(text))


def excerpt(text: str) -> str:
    """Return a note in one short line. The last line is the latest, so it comes first."""
    return _shorten(" · ".join(filter(None, reversed(text.splitlines()))), _MAX_EXCERPT)


def _shorten(text: str, limit: int) -> str:
    return text if len(text) <= limit else text[: limit - 1] + "…"


def _fingerprint(person: Volunteer, line: str) -> str:
    return id_from("imported remark", person["_id"], line)
