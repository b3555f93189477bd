"""Read a family or a pairing as the registers of an earlier year show it.

Names, ID numbers, genders, dates of birth and ethnicity do not change, so an edit corrects them in
every year. That also holds within the list of members, which is otherwise read as it was.
"""

from collections.abc import Sequence
from datetime import date

from services.registers.casework.families.cases.fields import CLOSED_ON
from services.registers.casework.families.domain import children_of, is_same_name
from shared.cases import Dating, Record
from shared.time.births import can_be_same_birth

_LASTING_DETAILS = ("name", "identity_number", "sex", "birth_date", "ethnicity", "age_group")


def _derive_people(past: Record, present: Record, day: str) -> Record:
    """Return the members who had been born by a day, and those who were children then."""
    earlier = past.get("members") or ()
    corrected = (_correct(member, earlier, present.get("members") or ()) for member in earlier)
    members = [member for member in corrected if (member.get("birth_date") or "") <= day]
    children = children_of({**past, "members": members}, date.fromisoformat(day))
    names = [child["name"] for child in children]
    return {"members": members, "children": names, "child_count": len(names)}


def _correct(member: Record, earlier: Sequence[Record], present: Sequence[Record]) -> Record:
    """Give an earlier member the lasting details of her present row, if she still has one."""
    rows = [row for row in present if _is_same_person(member, row)]
    if not rows and len(earlier) == len(present):
        # A row that kept its place and its date of birth has only had its name corrected.
        row = present[earlier.index(member)]
        births = (member.get("birth_date") or "", row.get("birth_date") or "")
        if can_be_same_birth(*births) and not any(_is_same_person(row, old) for old in earlier):
            rows = [row]
    return {**member, **{name: row.get(name) for row in rows[:1] for name in _LASTING_DETAILS}}


def _is_same_person(first: Record, second: Record) -> bool:
    number = first.get("identity_number")
    has_same_number = bool(number) and number == second.get("identity_number")
    return has_same_number or is_same_name(first["name"], second["name"])


FAMILY_DATING = Dating(
    (
        *("types", "phone", "address", "needs", "aid", "members", "health", "schooling"),
        *("registered_address", "parents", "guardian", "assessment", "consent"),
    ),
    closing_field=CLOSED_ON.name,
    derive=_derive_people,
)
PAIRING_DATING = Dating(("volunteer_id", "visitors", "every_days"), closing_field=CLOSED_ON.name)
