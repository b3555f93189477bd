"""What all pages of the office have in common: their means, their queries, the way on."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from typing import Any

from flask import Response

from services.hours.context import Context
from shared.auth import Identity
from shared.pages import Both, done
from shared.pages.filling import asked as asked  # for all pages of the office
from shared.people.directory import Directory
from shared.refusal import Refusal
from shared.web.problems import language

_NEXT = Both("下面是下一条。", "Here is the next one.")
_NONE_LEFT = Both("没有其他待处理的了。", "Nothing else waits.")


@dataclass(frozen=True, slots=True)
class Desk(Context):
    """What pages of the office work with: the means of the service, and how they offer choices."""

    def units(self, by: Identity, role: str) -> list[tuple[str, str]]:
        """Those somebody works for, as shared.copies offers them."""
        return self.store.copies.choices(by.paths(role))

    def choice(
        self, by: Identity, role: str, wanted: str | None
    ) -> tuple[list[tuple[str, str]], str]:
        """``units``, and the one a page is about: the one wanted, else the first ("": none)."""
        units = self.units(by, role)
        return units, wanted or (units[0][0] if units else "")

    def directory(self, by: Identity) -> Directory:
        """Return the people whom an organiser can name."""
        people = self.store.copies.kept["people"].rows
        return Directory(people, by.paths("organiser"), self.today, include_former=True)


def refusal_of(check: Callable[[], object]) -> str | None:
    """Why the reader may not, in her language; None where she may."""
    try:
        check()
    except Refusal as no:
        return no.text(language())
    return None


@contextmanager
def calling(**names: str) -> Iterator[None]:
    """Within it, refusals name fields as the form does: ``volunteer_id="number"``."""
    try:
        yield
    except Refusal as no:
        no.field = names.get(no.field or "", no.field)
        raise


def on_to(
    rest: Sequence[Mapping[str, Any]], href: Callable[[Any], str], back: str, said: Both
) -> Response:
    """After a decision: on to the next that waits, or back to the list where none does."""
    if rest:
        return done(href(rest[0]), said.zh + _NEXT.zh, f"{said.en} {_NEXT.en}")
    return done(back, said.zh + _NONE_LEFT.zh, f"{said.en} {_NONE_LEFT.en}")
