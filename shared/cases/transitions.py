"""Declare transitions: the named actions on a case, which may or may not change its state."""

import re
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import KW_ONLY, dataclass, replace
from dataclasses import field as dataclass_field
from typing import Any

from pymongo.client_session import ClientSession

from shared.cases.changes import Hook
from shared.cases.context import Record
from shared.cases.fields import CaseField
from shared.cases.policy import Access
from shared.cases.refusals import OwnCase
from shared.conditions import Unmet
from shared.refusal import Forbidden
from shared.security.auth import Identity
from shared.sole_decisions.waivers import Waiver

NOT_THE_CREATOR: Mapping[str, type[Forbidden]] = {"by": OwnCase}
"""A value for ``barred``, for decisions that need a second person."""
_REGULAR_VERBS = re.compile(
    r"(^|(?<= and ))(accept|acknowledge|add|allow|approve|award|close|confirm|consent|correct"
    r"|decline|disable|dismiss|end|endorse|erase|exclude|extend|follow|hand|invite|lift|mark|move"
    r"|pass|publish|record|reinstate|reject|remove|reopen|require|restore|retire|reverse|revoke"
    r"|sign|start|state|update|void)\b",
    re.IGNORECASE,
)
_IRREGULAR_VERBS = {
    "Cancel": "Cancelled",
    "Freeze": "Froze",
    "Make": "Made",
    "Recuse yourself": "Stood aside",
    "Refer": "Referred",
    "Reply": "Replied",
    "Send": "Sent",
    "Stop": "Stopped",
    "Take": "Took",
    "Unfreeze": "Unfroze",
    "Uphold": "Upheld",
    "Withdraw": "Withdrew",
    "and keep": "and kept",
}


@dataclass(frozen=True)
class Transition:
    """An action such as approving or adding a note. ``zh`` and ``en`` label its button.

    Each use is appended to the history. The latest is also summarised in the record under
    ``stored_name``, as its actor, time and unencrypted inputs.
    """

    name: str
    zh: str
    en: str
    _: KW_ONLY
    target: str | None = None
    """The new state. Without one, the state stays and the transition can be repeated."""
    sources: tuple[str, ...] = ()
    """By default the initial state or, without a target, every state that is not final."""
    when: Callable[[Record], bool] = lambda record: True
    """A further condition on the case's unencrypted values."""
    role: str = "coordinator"
    """The role needed. Transitions for "public" and "system" get no route or button."""
    owner_only: bool = False
    """Only the owner may apply it. This replaces the policy's ``check_transition``."""
    access: Access = Access.CONTENT
    """The access needed. Accepting a hand-over, for example, needs only metadata."""
    barred: Mapping[str, type[Forbidden]] = dataclass_field(default_factory=dict)
    """Errors by the field, such as "checked.by", whose people must not apply it.

    For the case types in shared/sole_decisions/kinds.py, this is waived if nobody else can decide.
    """
    guard: Callable[[Record, Identity, Any], Waiver | None] | None = None
    """A further check of a signed-in caller, which raises to refuse and may return a waiver."""
    conditions: Callable[[Record, Any, ClientSession | None], Iterable[Unmet]] | None = None
    """Yields the unmet conditions, which pages show. One that ``blocks`` refuses the action."""
    inputs: tuple[CaseField, ...] = ()
    defaults: Callable[[Record, Any], Record] | None = None
    """Returns the values of inputs that are left out. The button's confirmation offers them."""
    logs_inputs: bool = True
    """False keeps the inputs out of the history, for text that a hook may move to another case."""
    on_apply: Hook | None = None
    route: str = ""
    """The API path segment. If transitions share one, the request's ``verdict`` selects."""
    stored_as: str = ""
    reopens: bool = False
    """Whether the transition reopens a closed case and clears its closing summary."""
    saved_message: tuple[str, str] | None = None
    """A confirmation message in Chinese and English that replaces "Record saved"."""
    description: tuple[str, str] = ("", "")
    """Tells the user, above the form, when to take this step or what to write."""
    warning: tuple[str, str] | None = None
    """States a permanent effect other than a final state."""
    correction_effect: tuple[str, str] | None = None
    """Tells the user what else happens if she corrects this transition's history entry."""

    @property
    def route_name(self) -> str:
        return self.route or self.name

    @property
    def stored_name(self) -> str:
        return self.stored_as or self.target or self.name

    @property
    def past_label(self) -> tuple[str, str]:
        """The label in a timeline, with English in the past tense: "Added note" for "Add note"."""
        if self.is_internal:
            return self.zh, self.en
        english = _REGULAR_VERBS.sub(lambda verb: f"{verb[0].removesuffix('e')}ed", self.en)
        for present, past in _IRREGULAR_VERBS.items():
            english = re.sub(rf"\b{present}\b", past, english)
        return self.zh, english

    @property
    def is_internal(self) -> bool:
        return self.role in ("public", "system")


NOTE = Transition(
    "note",
    "添加记录",
    "Add note",
    inputs=(CaseField(name="text", zh="记录内容", en="note", minimum=1, maximum=5000),),
    description=(
        "记下新了解到的情况，或与有关人员联系的经过。",
        "Write down what you have learnt, or whom you contacted.",
    ),
)
ATTACH = Transition(
    "attach",
    "添加附件",
    "Add attachment",
    inputs=(
        CaseField(name="file", zh="文件", en="file", kind="file"),
        CaseField(name="text", zh="说明", en="description", required=False),
    ),
    description=(
        "上传与这条记录有关的文件或照片。",
        "Upload a document or photo that belongs with this record.",
    ),
)


def by_verdict(transitions: Sequence[Transition]) -> dict[str, Transition]:
    """Key alternative transitions by target state or, where that is ambiguous, by name.

    Of several with one target, the first gets the target and the others their names. If keys still
    clash, all use their names. Reordering transitions can therefore change the API.
    """
    targets = [transition.target for transition in transitions]
    names = [transition.name for transition in transitions]
    verdicts = [
        target if target and target not in targets[:index] else name
        for index, (target, name) in enumerate(zip(targets, names, strict=True))
    ]
    is_unique = len(set(verdicts)) == len(verdicts)
    return dict(zip(verdicts if is_unique else names, transitions, strict=True))


def merged_inputs(transitions: Sequence[Transition]) -> list[CaseField]:
    """Merge the inputs of alternatives. An input is required only if all of them require it."""
    inputs = [field for transition in transitions for field in transition.inputs]
    required = [field.name for field in inputs if field.required]
    # Required inputs are listed first. Of two with one name, an optional one's definition wins.
    by_name = {field.name: field for field in sorted(inputs, key=lambda field: not field.required)}
    return [
        replace(field, required=required.count(name) == len(transitions))
        for name, field in by_name.items()
    ]
