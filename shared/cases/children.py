"""Declare the records under a case, which belong to it by its id whatever becomes of it.

A change that would leave a child where it could not have been recorded, such as a duty after its
member's leaving, is refused with the children's names. A step that closes the case names beforehand
those that it leaves behind, such as the activities still planned at a venue.
"""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import KW_ONLY, dataclass
from typing import Any, Self

from pymongo.client_session import ClientSession

from shared.cases.changes import CaseChange
from shared.cases.context import Record
from shared.refusal import Conflict, write_date

_MAX_NAMED = 5


class AboutChildren(Conflict):
    """A message that names children as ``{zh_names}`` and ``{en_names}``, and the way on."""

    @classmethod
    def naming(cls, children: Iterable[Record]) -> Self:
        ordered = sorted(children, key=lambda child: (child["day"], child["title"]))
        named = ordered[:_MAX_NAMED]
        zh = "、".join(f"{row['title']}（{write_date(row['day'], 'zh')}）" for row in named)
        en = ", ".join(f"{row['title']} ({write_date(row['day'], 'en')})".strip() for row in named)
        if len(ordered) > len(named):
            zh += "等"
            en += " and others"
        return cls(zh_names=zh, en_names=en)


@dataclass(frozen=True)
class Children:
    """One kind of record under a case. ``find`` gives each a ``title`` and an ISO ``day``."""

    find: Callable[[Record, Any, ClientSession | None], Iterable[Record]]
    message: type[AboutChildren]
    _: KW_ONLY
    fits: Callable[[Record, Record], bool] = lambda case, child: True
    """Whether a child can lie under the case. A change that ends this is refused."""
    depends_on: tuple[str, ...] = ()
    """The keys of the case that ``fits`` reads."""
    named_before: tuple[str, ...] = ()
    """The transitions whose confirmation names these children."""


def refuse_stranding(declared: Sequence[Children], change: CaseChange) -> None:
    """Raise the message that names the children which fitted before this change, but not now."""
    before = change.before
    after = change.record
    for children in declared:
        if all(before.get(key) == after.get(key) for key in children.depends_on):
            continue
        stranded = [
            child
            for child in children.find(after, change.context, change.session)
            if children.fits(before, child) and not children.fits(after, child)
        ]
        if stranded:
            raise children.message.naming(stranded)
