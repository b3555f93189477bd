"""The results of the case repository, and the masking that produces them."""

from collections.abc import Collection, Iterable
from dataclasses import dataclass
from dataclasses import field as dataclass_field
from datetime import datetime
from typing import Any, Literal, TypedDict

from shared.cases.case_type import CaseType
from shared.cases.context import Record, is_empty
from shared.cases.custom_fields import CUSTOM_VALUES
from shared.cases.fields import CaseField, Sensitivity
from shared.cases.policy import Access
from shared.parsing.phones import mask_phone

Action = Literal[
    "transition", "edit", "correction", "access_request", "retention", "lock", "unlock", "destroy"
]
Detail = Literal["list", "masked", "unmasked"]
"""The encrypted values in a view: only those for lists, all with masks, or all in full."""


class CaseView(dict[str, Any]):
    """The values of a case that one principal may see, by stored name. The rest is absent.

    With ``Access.NONE`` it is a receipt for a write: only the id, number and creation time.
    ``masked`` names the fields that hold a mask in place of their value.
    """

    def __init__(self, values: Record, access: Access, masked: Iterable[str] = ()) -> None:
        super().__init__(values)
        self.access = access
        self.masked = tuple(masked)

    @property
    def has_content(self) -> bool:
        return self.access >= Access.READ_ONLY

    def __repr__(self) -> str:
        return f"<CaseView {self['_id']} {self.access.name}>"


class CasePage(TypedDict):
    items: list[CaseView]
    next_cursor: str | None


@dataclass(frozen=True, slots=True, kw_only=True)
class HistoryEntry:
    """One change after a case's creation. Entries are numbered from 1 and never altered."""

    sequence: int = 0
    action: Action
    transition: str | None = None
    by: str | None
    at: datetime
    state: str
    """The state after the change."""
    values: Record = dataclass_field(default_factory=dict, repr=False)
    """The inputs, or the edited fields' new values."""
    previous: Record = dataclass_field(default_factory=dict, repr=False)
    """The edited fields' earlier values."""
    corrects: int | None = None


class HistoryPage(TypedDict):
    items: list[HistoryEntry]
    next_cursor: str | None


class AccessLogEntry(TypedDict):
    by: str
    at: datetime
    action: str
    field: str
    reason: str


class AccessLogPage(TypedDict):
    items: list[AccessLogEntry]
    next_cursor: str | None


def build_view(case_type: CaseType, record: Record, access: Access, detail: Detail) -> CaseView:
    """Reduce a decrypted record to the part that ``access`` and ``detail`` allow.

    Below READ_ONLY, only listed keys are copied. From there up, everything is copied except keys
    that start with "_", which are bookkeeping. Lists of confidential cases are not logged, so they
    also omit custom values and the ENCRYPTED fields outside ``list_fields``. MASKED fields are
    encrypted too, but stay in lists as masks.
    """
    if access < Access.READ_ONLY:
        names = _names_without_content(case_type, access)
        return CaseView({name: record[name] for name in names if name in record}, access)
    omitted = _omitted_from_lists(case_type) if detail == "list" else ()
    values = {
        name: value
        for name, value in record.items()
        if name == "_id" or not (name.startswith("_") or name in omitted)
    }
    if detail == "unmasked":
        return CaseView(values, access)
    masked = [field.name for field in _fields_to_mask(case_type, values)]
    return CaseView(mask_values(case_type, values), access, masked)


def conceal_organisations(case_type: CaseType, view: CaseView, ids: Collection[str]) -> None:
    """Remove a view's references to these organisations."""
    handler = case_type.organisation
    if view.get(handler.id) in ids:
        del view[handler.id], view[handler.path]
    for field in case_type.fields:
        if field.kind == "organisation" and view.get(field.stored_name) in ids:
            del view[field.stored_name]


def mask_values(case_type: CaseType, values: Record) -> dict[str, Any]:
    """Replace MASKED values with 138****0421 or 李**, or with None if they are not text."""
    masks = {
        field.stored_name: _mask(field, values[field.stored_name])
        for field in _fields_to_mask(case_type, values)
    }
    return {**values, **masks}


def mask_text(text: str) -> str:
    return f"{text[0]}**" if len(text) > 1 else "***" * len(text)


def _fields_to_mask(case_type: CaseType, values: Record) -> list[CaseField]:
    fields = case_type.masked_fields if case_type.confidential else []
    return [field for field in fields if not is_empty(values.get(field.stored_name))]


def _mask(field: CaseField, value: Any) -> str | None:
    if field.kind == "phone":
        return mask_phone(value)
    if field.kind in ("text", "prose"):
        return mask_text(value)
    return None


def _names_without_content(case_type: CaseType, access: Access) -> list[str]:
    names = ["_id", "at", *(["number"] if case_type.number_prefix else [])]
    if access is Access.METADATA:
        # Not ``deadlines``: the name of one, such as a police report, can reveal the subject.
        names += ["status", "next_due", "locked_at", "destroyed_at"]
        names += [case_type.organisation.id, case_type.organisation.path]
        names += [
            field.stored_name
            for field in case_type.fields
            if field.sensitivity is Sensitivity.METADATA
        ]
    return names


def _omitted_from_lists(case_type: CaseType) -> list[str]:
    if not case_type.confidential:
        return []
    return [CUSTOM_VALUES] + [
        field.stored_name
        for field in case_type.fields
        if case_type.sensitivity_of(field) is Sensitivity.ENCRYPTED
        and field.name not in case_type.list_fields
    ]
