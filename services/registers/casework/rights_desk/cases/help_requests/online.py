"""Access rules and workflow steps for requests for help sent through the public web form.

The sender has no account, only a receipt that opens the status and replies. A request starts in
triage if too many came from the same network.
"""

from collections.abc import Collection
from dataclasses import replace

from services.registers.casework.rights_desk.cases.escalation import AlertPolicy
from services.registers.casework.rights_desk.cases.fields import REASON
from services.registers.casework.rights_desk.cases.help_requests.workflow import STATES
from services.registers.casework.rights_desk.cases.policy import desk_filters
from services.registers.casework.rights_desk.domain.help_requests import (
    DANGERS,
    has_unread_addition,
)
from shared.cases import (
    Access,
    AccessRules,
    Anonymous,
    CaseField,
    Deadline,
    Transition,
    working_days,
)
from shared.cases.policy import Caller


class HelpRequestPolicy(AlertPolicy):
    """Extends the staff's access to help requests to senders and to desks alerted to danger."""

    def rules(self, caller: Caller) -> AccessRules:
        """Return the filters for the requests that the caller may see.

        A sender sees the status of the request that matches their receipt. A desk that was
        alerted to another desk's request may read it after giving a reason.
        """
        if isinstance(caller.principal, Anonymous):
            valid = {"by": "public", "revoke_receipt": None, "locked_at": None}
            return AccessRules(metadata=[{"_id": caller.principal.credential, **valid}])
        rules = super().rules(caller)
        alerted = desk_filters("alerts.desk_id", self.desks(caller))
        return replace(rules, on_request=[*rules.on_request, *alerted])

    def shared_transitions(self, caller: Caller) -> Collection[str]:
        """Name the history entries shown without full access: a sender sees the staff's replies."""
        return () if caller.identity else ("reply",)


ADD = Transition(
    "add",
    "求助人补充",
    "Addition from the receipt holder",
    role="public",
    access=Access.METADATA,
    inputs=(
        CaseField(name="text", zh="补充内容", en="addition", minimum=1, maximum=5000),
        CaseField(
            name="dangers",
            zh="危险情形",
            en="danger",
            kind="choices",
            required=False,
            choices=DANGERS,
        ),
    ),
)
INBOX_TRANSITIONS = (
    Transition(
        "admit",
        "转入待受理",
        "Move to new requests",
        target="open",
        sources=("triage",),
        stored_as="admitted",
    ),
    Transition("read_addition", "补充内容已阅", "Mark addition as read", when=has_unread_addition),
)
REVOKE_RECEIPT = Transition(
    "revoke_receipt",
    "停用查询码",
    "Disable receipt",
    sources=tuple(STATES),
    when=lambda record: record["by"] == "public" and not record.get("revoke_receipt"),
    inputs=(REASON,),
    description=(
        "求助人的查询码被别人知道时，请停用。",
        "Do this if someone else has the person's receipt number.",
    ),
    warning=(
        "停用后任何人都不能再用这个查询码查看回复，且不能恢复。",
        "Nobody can read replies with this receipt again. This cannot be undone.",
    ),
)
ADDITION_DEADLINE = Deadline(
    "addition",
    "查看求助人补充",
    "Read the addition",
    within=working_days(1),
    started_by=("add",),
    # No other step meets it, because its form may have been opened before the addition arrived.
    met_by=("read_addition",),
)
