"""Rules and errors for redeeming rewards (offers): availability, collection deadline and code."""

import secrets
from collections.abc import Mapping
from datetime import datetime, time, timedelta, tzinfo
from typing import Any

from shared.refusal import Conflict, Forbidden, Invalid, NotFound

RESERVED = "reserved"
HANDED_OVER = "handed_over"
GIVEN_BACK = "given_back"
_CODE_ALPHABET = "23456789ABCDEFGHJKLMNPQRSTUVWXYZ"  # no look-alike characters


class NoSuchOffer(NotFound):
    zh = "未找到该兑换物品。"
    en = "Reward not found."


class NoSuchReservation(NotFound):
    zh = "未找到该兑换记录。"
    en = "Reservation not found."


class ClosesBeforeItOpens(Invalid):
    zh = "结束时间须晚于开始时间。"
    en = "The end time must be after the start time."


class NotOnOffer(Conflict):
    """Raised when the offer has not opened yet or has closed."""

    zh = "该物品尚未上架或已下架，现在不能兑换。"
    en = "This reward is not available at the moment."


class SoldOut(Conflict):
    """Raised when a reservation or adjustment would take the stock below zero."""

    zh = "该物品库存不足。"
    en = "There is not enough stock."


class OfferNotForVolunteer(Forbidden):
    problem_type = "not-for-her"
    zh = "只有该组织及其下级组织的志愿者可以兑换。"
    en = "Only volunteers of this organisation and its sub-organisations can redeem this reward."


class NotEnoughService(Conflict):
    zh = "累计服务满{asked:g}小时才能兑换，您现有{served:g}小时。"
    en = "You need {asked:g} h of volunteering to redeem rewards. You have {served:g} h."


class ServiceNowTooLow(Conflict):
    """Raised at collection when the volunteer no longer has the minutes that redeeming requires."""

    zh = "累计服务满{asked:g}小时才能兑换，该志愿者现有{served:g}小时。"
    en = "Redeeming needs {asked:g} h of volunteering. The volunteer now has {served:g} h."


class PaymentReclaimed(Conflict):
    """Raised at collection when the time credits that paid for a reward were reclaimed."""

    zh = "该志愿者有时长被冲销，时间币随之扣回，目前还欠{minutes}分钟。"
    en = "Hours were reversed, and the volunteer's time credits are {minutes} minutes overdrawn."


class PayerFrozen(Conflict):
    """Raised at collection while the wallet is frozen. The reason is not for the counter."""

    zh = "该志愿者的时间币已冻结。"
    en = "The volunteer's time credits are frozen."


class PriceChanged(Conflict):
    zh = "该物品所需时间币已改为{minutes}分钟。仍要兑换的，请再点一次“兑换”。"
    en = "The price has changed to {minutes} minutes. Check it and try again."


class WrongCode(Conflict):
    zh = "兑换码不正确，请与志愿者手机上的兑换码核对。"
    en = "The collection code is incorrect. Check it on the volunteer's phone."


class OwnReservation(Forbidden):
    zh = "不能处理自己的兑换，请由另一位妇联干部操作。"
    en = "You cannot process your own reservation. Ask another coordinator."


class NotReserved(Conflict):
    zh = "该兑换已领取或已退回。"
    en = "This reservation has already been collected or refunded."


class ReasonMissing(Invalid):
    zh = "请填写退回的原因。"
    en = "Enter a reason for the refund."


def must_close_after_opening(opens: datetime, closes: datetime | None) -> None:
    """Raise ClosesBeforeItOpens unless the closing time is unset or after the opening time."""
    if closes is not None and closes <= opens:
        raise ClosesBeforeItOpens(field="closes_at")


def must_be_open(offer: Mapping[str, Any], now: datetime) -> None:
    """Raise NotOnOffer outside the offer's availability period."""
    closes = offer["closes_at"]
    if now < offer["opens_at"] or (closes is not None and now >= closes):
        raise NotOnOffer


def collection_deadline(now: datetime, days: int, zone: tzinfo) -> datetime:
    """Return the local midnight that ends the last of ``days`` days after today."""
    day = now.astimezone(zone).date() + timedelta(days=days + 1)
    return datetime.combine(day, time(), zone)


def new_code() -> str:
    """Generate a six-character collection code (about a billion possibilities)."""
    return "".join(secrets.choice(_CODE_ALPHABET) for _ in range(6))


def code_matches(code: str, entered_code: str) -> bool:
    return secrets.compare_digest(code.encode(), entered_code.encode())
