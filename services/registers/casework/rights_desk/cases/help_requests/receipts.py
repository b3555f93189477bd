"""Submit a request for help without signing in, check its progress, and recognise a resent form.

The sender gets a receipt: a 16-digit code with which to read replies and add messages. The receipt
is stored only as a keyed hash, which is the case's id.

A browser resends a form on Back or Reload. Someone else may be using the device by then, so the
result must not be shown twice. Yet a sender whose response was lost needs it. The result page
therefore reports that it has arrived, through the URL of its style sheet, which needs neither
JavaScript nor a cookie.

The first argument of ``keyed_hash`` is part of the hash, so changing "receipt" would invalidate
every receipt.
"""

import hmac
import re
import threading
from collections.abc import Iterable
from datetime import datetime, timedelta
from typing import NamedTuple

from services.registers.casework.rights_desk.cases.help_requests.requests import HELP_REQUESTS
from services.registers.casework.rights_desk.domain.desks import Desk, NoDesk, is_below_county
from services.registers.casework.rights_desk.domain.help_requests import (
    has_latest_reply,
    has_unread_addition,
    last_arrival,
)
from services.registers.casework.rights_desk.views import Notification, notification_of
from services.registers.context import Context
from shared.cases import SYSTEM, Anonymous, CaseRepository, Record
from shared.cases.refusals import StepTaken
from shared.cases.views import CaseView
from shared.fields import Words
from shared.ids import command_id, id_from
from shared.parsing.text import clean_code
from shared.refusal import Conflict, Invalid, NotFound, TooMany

_DIGITS = 16
_HOUR = timedelta(hours=1)
_MAX_WRONG_RECEIPTS = 10
_LOCKOUT = timedelta(minutes=10)
_UNSEEN_STATES = ("open", "triage")
# Concurrent requests conflict on the case counter. Taking turns is faster than retrying, and fair.
_SUBMITTING = threading.Lock()

_DOUBLE_TAP = timedelta(seconds=20)
_MEMORY = timedelta(days=30)


class ReceiptUnreadable(Invalid):
    zh = "查询码是 16 位数字，请核对。"
    en = "A receipt has 16 digits. Check it and try again."


class ReceiptUnknown(NotFound):
    """Raised for a wrong receipt and, alike, for one that was disabled."""

    zh = "查不到这个查询码。请看看数字有没有输错，也可以重新写一条留言。"
    en = "We could not find that receipt. Check it, or write a new message."


class RequestFinished(Conflict):
    zh = "这条留言已办理结束，您刚补充的内容没有发出。请复制下面的文字，点“写新的留言”重新提交。"
    en = "This message is closed, so your addition was not sent. Copy it into a new message."


class ContactMissing(Invalid):
    zh = "请填写电话号码，或选择“不要联系”。"
    en = "Enter a phone number, or choose “Do not make contact”."


class DestinationMissing(Invalid):
    """Raised when several desks could take a request, or the chosen one does not."""

    zh = "请选好要把留言发给哪里的妇联，再点一次“提交”。"
    en = "Check which federation should get your message, then send it again."


class Destinations(NamedTuple):
    """The desks that take requests online, and the one for a visitor who does not choose."""

    desks: list[Desk]
    default: Desk | None
    has_receipts: bool = False
    """Whether there has ever been a desk, whose replies a sender may come back for."""


class Reply(NamedTuple):
    at: datetime
    text: str | None
    """None if staff have withdrawn the reply by correcting it. The correction is internal."""


class Progress(NamedTuple):
    """Everything that a receipt discloses."""

    status: Words
    is_open: bool
    replies: list[Reply]
    notification: Notification | None
    """None once staff have dealt with the sender's latest message, or closed the request."""


def destinations(context: Context) -> Destinations:
    """Offer desks from the county upward. A lower desk qualifies only if none is above it."""
    tree = context.store.desks.tree()
    # Two are enough to tell whether there is exactly one county.
    counties = context.store.replicas.county_paths(limit=2)
    # Without encryption keys, no request can be stored.
    if not context.store.data_keys.available:
        return Destinations([], None)
    if len(counties) == 1 and (desk := tree.nearest(counties[0])):
        return Destinations([desk], desk, has_receipts=True)
    highest = [desk for desk in tree.staffed if tree.above(desk) is None]
    desks = [desk for desk in tree.staffed if desk in highest or not is_below_county(desk)]
    default = highest[0] if len(highest) == 1 else None
    return Destinations(desks, default, has_receipts=bool(tree.by_id))


class Receipts:
    """Submits and looks up requests for one visitor, rate-limited by their IP ``network``."""

    def __init__(self, context: Context, network: str) -> None:
        self._context = context
        self._network = network
        self._cases = CaseRepository(HELP_REQUESTS, context)
        self._throttles = context.store.throttles

    def submit(self, values: Record) -> str:
        """Store a request and return its receipt. A repeated command gets the same one."""
        digest = self._cases.keyed_hash(
            "receipt digits", id_from(command_id(), repr(sorted(values.items())))
        )
        receipt = f"{int(digest, 16) % 10**_DIGITS:0{_DIGITS}}"
        holder = self._principal_for(receipt)
        with _SUBMITTING:
            if not self._cases.count(by=holder):
                self._create(values, holder)
        return receipt

    def progress(self, receipt: str) -> Progress:
        """Return the replies and a status too coarse to reveal a referral or a spam marking."""
        holder, case = self._find_by_receipt(receipt)
        is_open = not HELP_REQUESTS.is_final(case["status"])
        status = ("办理中", "In progress") if is_open else ("已结束", "Closed")
        if case["status"] in _UNSEEN_STATES:
            status = ("已收到", "Received")
        replies = self._list_replies(case["_id"], holder)
        # The holder cannot read the alerts, so SYSTEM reads them to say whether the desk was
        # notified.
        whole = self._cases.find_one({"_id": case["_id"]}, by=SYSTEM) if is_open else None
        return Progress(status, is_open, replies, self._notification(whole) if whole else None)

    def _list_replies(self, case_id: str, holder: Anonymous) -> list[Reply]:
        replies = self._cases.whole_history(case_id, by=holder)
        if not replies:
            return []
        history = self._cases.whole_history(case_id, by=SYSTEM)
        corrected = {entry.corrects for entry in history}
        return [
            Reply(entry.at, None if entry.sequence in corrected else entry.values["text"])
            for entry in replies
        ]

    def _notification(self, case: CaseView) -> Notification | None:
        if has_latest_reply(case):
            return None
        notification = notification_of(case, last_arrival(case), self._context)
        is_seen = case["status"] not in _UNSEEN_STATES and not has_unread_addition(case)
        # A sender whose desk has become empty since is still told to telephone.
        return None if is_seen and notification != "unconfirmed" else notification

    def add(self, receipt: str, values: Record) -> None:
        """Add a further message to the request. Raises RequestFinished if it is closed."""
        holder, case = self._find_by_receipt(receipt)
        key = self._cases.keyed_hash("additions", case["_id"])
        self._enforce_rate_limit(key, self._context.settings.help_hourly_limit, _HOUR)
        try:
            self._cases.apply(case["_id"], "add", values, by=holder)
        except StepTaken:
            raise RequestFinished from None

    def _create(self, values: Record, holder: Anonymous) -> None:
        # ``safe_contact`` is how the sender may be contacted. Only "any" can do with just an
        # address.
        contact = values.get("safe_contact") or "none"
        if contact != "none" and not (
            values.get("phone") or (contact == "any" and values.get("address"))
        ):
            raise ContactMissing(field="phone")
        values = {**values, "channel": "web", "organisation_id": self._desk_for(values).id}
        key = self._cases.keyed_hash("submissions", self._network)
        if (
            self._throttles.hit(key, self._context.clock(), _HOUR).hits
            > self._context.settings.help_hourly_limit
        ):
            # The request is still stored, but starts in triage.
            values["flood"] = True
        try:
            self._cases.create(values, by=holder, case_id=holder.credential)
        except (Invalid, NoDesk):
            self._throttles.refund(key)
            raise

    def _desk_for(self, values: Record) -> Desk:
        desks, desk, _ = destinations(self._context)
        if not desks:
            raise NoDesk
        if chosen := values.get("organisation_id"):
            desk = next((desk for desk in desks if desk.id == chosen), None)
        if desk is None:
            raise DestinationMissing(field="organisation_id")
        return desk

    def _principal_for(self, receipt: str) -> Anonymous:
        # A record's id has 24 hexadecimal digits.
        return Anonymous(self._cases.keyed_hash("receipt", receipt)[:24])

    def _find_by_receipt(self, text: str) -> tuple[Anonymous, CaseView]:
        receipt = clean_code(text)
        if not re.fullmatch(f"[0-9]{{{_DIGITS}}}", receipt):
            raise ReceiptUnreadable(field="receipt")
        key = self._cases.keyed_hash("lookups", self._network)
        holder = self._principal_for(receipt)
        # Count every attempt, and refund a correct one below.
        self._enforce_rate_limit(key, _MAX_WRONG_RECEIPTS, _LOCKOUT)
        # No filter is needed: the access policy shows a holder only the receipt's own case.
        case = self._cases.find_one({}, by=holder)
        if case is None:
            raise ReceiptUnknown(field="receipt")
        self._throttles.refund(key)
        return holder, case

    def _enforce_rate_limit(self, key: str, limit: int, window: timedelta) -> None:
        now = self._context.clock()
        usage = self._throttles.hit(key, now, window)
        if usage.hits > limit:
            self._throttles.refund(key)
            raise TooMany(seconds=int((usage.since + window - now).total_seconds()) + 1)


class Resends:
    """Remembers keyed hashes of submitted forms for 30 days."""

    def __init__(self, context: Context) -> None:
        self._context = context
        self._throttles = context.store.throttles
        self._hash = CaseRepository(HELP_REQUESTS, context).keyed_hash

    def token_for(self, fields: Iterable[tuple[str, str]]) -> str:
        """Return a signed token that identifies the current command with these form fields."""
        return self._sign(self._hash("shown", repr((command_id(), sorted(fields)))))

    def mark_shown(self, token: str) -> None:
        """Record that the form's result has reached the browser. A forged token is ignored."""
        if hmac.compare_digest(token.encode(), self._sign(token.partition(".")[0]).encode()):
            self._throttles.hit(token, self._context.clock(), _MEMORY)

    def was_shown(self, token: str) -> bool:
        return self._throttles.has_hit(token, self._context.clock(), _MEMORY)

    def was_refused_earlier(self) -> bool:
        """Record a refusal of the current command; return whether its first was over 20 s ago.

        That tells a resent form from a double tap, also in browsers that load no style sheets.
        """
        key = self._hash("refused", command_id())
        now = self._context.clock()
        return now - self._throttles.hit(key, now, _MEMORY).since > _DOUBLE_TAP

    def _sign(self, key: str) -> str:
        return f"{key}.{self._hash('shown signature', key)}"
