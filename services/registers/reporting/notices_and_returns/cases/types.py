"""The case types of notices and returns. Only this feature's use cases write them."""

from services.registers.core.case_forms.cases.options import ORGANISATION_FIELD
from services.registers.reporting.notices_and_returns import store
from services.registers.reporting.notices_and_returns.domain.errors import NoticeWithdrawn
from services.registers.reporting.notices_and_returns.domain.records import Answer
from shared.cases import Caller, CaseChange, CaseField, CaseType, Record, RolePolicy, Transition
from shared.cases.attachments import attach
from shared.cases.schemas import REASON
from shared.security.auth import OutOfScope

TITLE = CaseField(name="title", zh="标题", en="title", minimum=1, maximum=100)
DUE = CaseField(name="due", zh="截止日期", en="due day", kind="date")


def _attach_uploads(change: CaseChange) -> None:
    attach(change, change.record.pop("uploads", {}))


def _extend(change: CaseChange) -> None:
    change.record["due"] = change.values["due"]


NOTICES = CaseType(
    "office_notice",
    ("发出的通知", "Sent notices"),
    store.NOTICES,
    noun=("发出的通知", "sent notice"),
    fields=(TITLE, ORGANISATION_FIELD, DUE),
    states={"open": ("已发出", "Sent"), "withdrawn": ("已撤回", "Withdrawn")},
    transitions=(
        Transition("remind", "催办", "Send reminder"),
        Transition("extend", "延期", "Extend due day", inputs=(DUE,), on_apply=_extend),
        Transition("withdraw", "撤回通知", "Withdraw notice", target="withdrawn"),
    ),
    policy=RolePolicy(),
    on_create=_attach_uploads,
    timeline=True,
    wrong_state_error=NoticeWithdrawn,
)


def _is_sender(caller: Caller, record: Record) -> bool:
    """Check whether the caller coordinates the sender of a return's notice, or is above it."""
    sender = caller.context.store.replicas.organisation(record["sender_id"])
    return bool(caller.identity and caller.identity.reaches("coordinator", sender["path"]))


class _ReturnPolicy(RolePolicy):
    """The sender keeps its access to a return when the recipient moves elsewhere in the tree."""

    def check_read(self, caller: Caller, record: Record) -> None:
        if not _is_sender(caller, record):
            super().check_read(caller, record)

    def check_transition(self, caller: Caller, record: Record, name: str, role: str) -> None:
        if name == "answer":
            self.check_read(caller, record)
        elif not _is_sender(caller, record):
            raise OutOfScope


def _answer(change: CaseChange) -> None:
    record = change.record
    values = change.values
    record |= {"revision": values["revision"], "is_awaited": False, "sent_back": None}
    record["first_answered_on"] = record["first_answered_on"] or values["day"]
    attach(change, values["uploads"])


def _await_again(change: CaseChange) -> None:
    change.record["revision"] += 1
    change.record |= {"is_awaited": True, "reminded_on": None}


RETURNS = CaseType(
    "return",
    ("收到的通知", "Received notices"),
    store.RETURNS,
    noun=("收到的通知", "received notice"),
    fields=(TITLE, ORGANISATION_FIELD, DUE),
    states={
        "waiting": ("已收到", "Received"),
        "answered": ("已报送", "Answered"),
        "sent_back": ("已退回", "Sent back"),
        "withdrawn": ("已撤回", "Withdrawn"),
    },
    transitions=(
        # Its inputs are the keys of an Answer, so the history holds every version.
        Transition(
            "answer",
            "报送",
            "Send answer",
            target="answered",
            sources=("waiting", "answered", "sent_back"),
            stored_as="answer",
            inputs=tuple(
                CaseField(name=name, zh="报送内容", en="answer", kind="other", required=False)
                for name in Answer.__annotations__
            ),
            on_apply=_answer,
        ),
        Transition(
            "send_back",
            "退回修改",
            "Send back",
            target="sent_back",
            sources=("answered",),
            inputs=(REASON,),
            on_apply=_await_again,
        ),
        Transition(
            "retract",
            "撤回报送",
            "Retract answer",
            target="waiting",
            sources=("answered",),
            stored_as="retracted",
            role="system",
            on_apply=_await_again,
        ),
    ),
    policy=_ReturnPolicy(),
    timeline=True,
)
