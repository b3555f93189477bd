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


class NoteFull(Invalid):
    zh = "备注连同已有内容最多{most}个字，还能添加{room}个字。请缩短此格，或先精简她已有的备注。"
    en = (
        "A note holds {most} characters, and hers has room for {room}. "
        "Shorten the remark, or her note first."
    )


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


def list_new_lines(person: Volunteer, remark: str) -> list[str]:
    """Return the lines that a list's remark would add, or none if they are all blank.

    A line is taken only once: if 周三不行 was imported and then deleted, no list brings it back.
    """
    taken = set(person.get("imported_remarks", ()))
    written = join_notes(person.get("office_notes", ())).splitlines()
    lines = [
        line
        for line in ID_NUMBER.sub("***", remark).splitlines()
        if line not in written and _fingerprint(person, line) not in taken
    ]
    return lines if any(map(str.strip, lines)) else []


def add_remark(person: Volunteer, remark: str) -> VolunteerChanges:
    """Return the change, if any, that appends a list's remark to the note. Raises NoteFull."""
    if not (lines := list_new_lines(person, remark)):
        return {}
    text = "\n".join(lines).strip()
    notes = person.get("office_notes", [])
    # A former organisation's part takes no room: her office may be unable to read or shorten it.
    own = [note for note in notes if note["organisation_id"] == person["organisation_id"]]
    room = max(0, MAX_LENGTH - len(join_notes(own)) - bool(own))
    if len(text) > room:
        raise NoteFull(field="note", most=MAX_LENGTH, room=room)
    added = OfficeNote(organisation_id=person["organisation_id"], text=text)
    fingerprints = [_fingerprint(person, line) for line in lines if line]
    return {
        "office_notes": [*notes, added],
        "imported_remarks": [*person.get("imported_remarks", ()), *fingerprints],
    }


def is_delicate(text: str) -> bool:
    """Check for words about abuse, divorce, illness and the like, which a rota must not show."""
    return bool(_DELICATE.search(text))


def excerpt(text: str) -> str:
    """Return a note in one short line. The last line is the latest, so it comes first."""
    line = " · ".join(filter(None, reversed(text.splitlines())))
    return line if len(line) <= _MAX_EXCERPT else line[: _MAX_EXCERPT - 1] + "…"


def _fingerprint(person: Volunteer, line: str) -> str:
    return id_from("imported remark", person["_id"], line)
