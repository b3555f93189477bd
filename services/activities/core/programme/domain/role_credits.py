"""A role's credit type (stored as ``gives``): service hours, training or nothing."""

from collections.abc import Iterable
from typing import TypedDict

from services.activities.core.programme.domain.records import Record, Shift
from shared.contracts.activity_fields import CREDIT_TYPES
from shared.refusal import Conflict

SERVICE, TRAINING, NOTHING = CREDIT_TYPES


class GivesOther(Conflict):
    zh = "此人已经签到，只能调到计入类型相同的岗位（同为服务、培训或不计时长）。"
    en = (
        "This volunteer has already checked in, so the new role must be of the same type "
        "(service, training or no hours)."
    )


def get_credit_type(record: Record) -> str:
    """Return the credit type of a role or sign-up. The default is service."""
    credit_type: str = record.get("gives") or SERVICE
    return credit_type


def credit_types_by_shift(shifts: Iterable[Shift]) -> dict[str, dict[str, list[str]]]:
    """Return each shift's credit types for an event, omitted if all roles earn service hours."""
    types_by_shift = {
        shift["shift_id"]: sorted({*map(get_credit_type, shift["roles"])}) for shift in shifts
    }
    has_non_service = any({*types} - {SERVICE} for types in types_by_shift.values())
    return {
        shift_id: {"gives": types} if has_non_service else {}
        for shift_id, types in types_by_shift.items()
    }


class CreditTypeField(TypedDict, total=False):
    """The key that stores a credit type, on a role or a sign-up."""

    gives: str


def credit_type_field(record: Record) -> CreditTypeField:
    """Return the ``gives`` field to store, omitting the default."""
    return {} if get_credit_type(record) == SERVICE else {"gives": get_credit_type(record)}
