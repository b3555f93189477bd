"""Screenings: the yearly criminal record checks of volunteers who visit children."""

from collections.abc import Sequence
from contextlib import suppress
from datetime import date, timedelta
from functools import partial

from pymongo.client_session import ClientSession

from services.registers.casework.families.cases.policy import (
    LOCAL_ORGANISATION,
    VOID,
    VOLUNTEER,
    LocalPolicy,
)
from services.registers.casework.families.domain import check_past, is_within_years
from services.registers.context import Context
from shared.cases import (
    SYSTEM,
    Caller,
    CaseChange,
    CaseField,
    CaseRepository,
    CaseType,
    Layout,
    Record,
    Retention,
)
from shared.cases.layout import Cell, ListColumn
from shared.cases.refusals import OwnCase
from shared.cases.retention import CaseOnHold
from shared.pages import t, words
from shared.refusal import Invalid

_VALID_YEARS = 1


class CheckTooOld(Invalid):
    zh = "这次违法犯罪记录查询距今已满一年，请重新查询后再登记。"
    en = "This check is a year old or more. Record a new one."


class ScreeningPolicy(LocalPolicy):
    """Nobody attests their own check."""

    read_role = "coordinator"

    def check_edit(self, caller: Caller, record: Record) -> None:
        super().check_edit(caller, record)
        if record["volunteer_id"] in caller.person_ids:
            raise OwnCase


def _check_date(change: CaseChange) -> None:
    check_past(change.record["checked_on"], change.today, "checked_on")
    if not is_within_years(change.record["checked_on"], _VALID_YEARS, change.today):
        raise CheckTooOld(field="checked_on")


def screening_result(check: Record) -> Cell:
    is_void = check["status"] == "void"
    return Cell() if is_void else Cell(t("无相关违法犯罪记录", "No relevant offences"))


def screening_expiry(check: Record) -> Cell:
    """State the last day on which a check counts."""
    if check["status"] == "void":
        return Cell()
    day = date.fromisoformat(check["checked_on"])
    # The day before the anniversary. Counting from the 1st also works for 29 February.
    last = date(day.year + _VALID_YEARS, day.month, 1) + timedelta(days=day.day - 2)
    return Cell(words.full_date(last), order=last.isoformat())


def _screening_stage(check: Record, context: Context) -> tuple[str, str] | None:
    if check["status"] == "void" or not check.get("checked_on"):
        return None
    is_current = is_within_years(check["checked_on"], _VALID_YEARS, context.today)
    return ("有效期内", "In date") if is_current else ("已过期", "Expired")


SCREENINGS = CaseType(
    "screening",
    ("违法犯罪记录查询", "Record checks"),
    "screenings",
    noun=("查询记录", "record check"),
    description=(
        "走访儿童的志愿者，每年须查询一次有无违法犯罪记录。",
        "Volunteers who visit children need a criminal record check every year.",
    ),
    confidential=True,
    number_prefix="查",
    policy=ScreeningPolicy(),
    retention=Retention(closed_in=("recorded",)),
    fields=(
        VOLUNTEER,
        CaseField(name="checked_on", zh="查询日期", en="date of check", kind="date"),
        CaseField(name="source", zh="查询机关或证明编号", en="authority or reference", minimum=2),
        LOCAL_ORGANISATION,
    ),
    list_fields=("volunteer_id", "checked_on", "organisation_id"),
    layout=Layout(
        columns=(
            "volunteer_id",
            "organisation_id",
            ListColumn("result", ("查询结果", "Result"), value=screening_result),
            "checked_on",
            ListColumn("expiry", ("有效期至", "Valid until"), value=screening_expiry),
            "status",
        ),
        heading=("volunteer_id",),
        form_notes=(
            (
                "登记即表示您已核实：该志愿者没有性侵害、虐待、拐卖、暴力伤害等违法犯罪记录。",
                (
                    "By recording a check, you confirm that it showed no sexual offence, abuse, "
                    "trafficking or violence."
                ),
            ),
            ("查询结果一年内有效。", "A check is valid for one year."),
            ("不能为自己登记。", "You cannot record your own."),
        ),
    ),
    states={"recorded": ("已登记", "Recorded"), "void": ("已作废", "Void")},
    transitions=(VOID,),
    stage=_screening_stage,
    on_create=_check_date,
)


def is_screened(person_ids: Sequence[str], context: Context) -> bool:
    """Return whether someone else has attested a check that is less than a year old."""
    today = context.today
    where = {
        "volunteer_id": {"$in": person_ids},
        "status": "recorded",
        "by": {"$nin": person_ids},
        "checked_on": {"$gt": f"{today.year - _VALID_YEARS}-{today:%m-%d}"},
    }
    return bool(CaseRepository(SCREENINGS, context).count(where, by=SYSTEM))


def destroy_checks_of(volunteer_ids: Sequence[str], context: Context) -> None:
    """Destroy the record checks of erased people, unless on legal hold. Safe to rerun."""

    def destroy(check_id: str, session: ClientSession) -> None:
        checks = CaseRepository(SCREENINGS, context, session)
        checks.lock(check_id, by=SYSTEM)
        checks.destroy(check_id, by=SYSTEM)

    where = {"volunteer_id": {"$in": volunteer_ids}}
    for check in CaseRepository(SCREENINGS, context).iterate(where, by=SYSTEM):
        with suppress(CaseOnHold):
            context.store.transaction(partial(destroy, check["_id"]))
