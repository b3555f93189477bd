"""The context, redirects and downloads that the office pages share."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any, Self

from flask import Response
from marshmallow import fields

from services.hours.context import Context
from shared.imports.sheets import CSV, XLSX
from shared.pages import Bilingual, done
from shared.refusal import Refusal
from shared.security.auth import Identity
from shared.web.files import FileName, serve_file
from shared.web.problems import language
from shared.web.schemas import CursorArgs, Id

_NEXT = Bilingual("请处理下一条。", "The next item is shown below.")
_NONE_LEFT = Bilingual("暂无其他待办。", "There is nothing else to review.")

_TYPES = {"csv": CSV, "zip": "application/zip", "xlsx": XLSX}


@dataclass(frozen=True, slots=True)
class OfficeContext(Context):
    """The service context, extended with the organisation picker."""

    @classmethod
    def extend(cls, context: Context) -> Self:
        return cls(context.store, context.clock, context.settings, context.zone, context.url)

    def organisation_choices(self, by: Identity, role: str) -> list[tuple[str, str]]:
        """Return (id, label) choices for the organisations where the user holds ``role``."""
        return self.store.replicas.choices(by.paths(role))

    def select_organisation(
        self, by: Identity, role: str, requested_id: str | None
    ) -> tuple[list[tuple[str, str]], str]:
        """Return the organisation choices and the selected id, by default the first (or empty)."""
        units = self.organisation_choices(by, role)
        return units, requested_id or (units[0][0] if units else "")


def get_denial_message(check: Callable[[], object]) -> str | None:
    """Run a permission check and return its localised error message, or None if it passes."""
    try:
        check()
    except Refusal as error:
        return error.text(language())
    return None


def redirect_to_next(
    remaining: Sequence[Mapping[str, Any]],
    href: Callable[[Any], str],
    back: str,
    message: Bilingual,
) -> Response:
    """Redirect to the next pending item, or to the list if none remains."""
    if remaining:
        return done(href(remaining[0]), message.zh + _NEXT.zh, f"{message.en} {_NEXT.en}")
    return done(back, message.zh + _NONE_LEFT.zh, f"{message.en} {_NONE_LEFT.en}")


def download(data: bytes, name: FileName) -> Response:
    """Return a CSV, Excel or zip file as an uncacheable attachment."""
    return serve_file(data, _TYPES[name.plain.rpartition(".")[2]], name)


class OrganisationArgs(CursorArgs):
    """The organisation whose rules to show."""

    organisation_id = Id(load_default=None)
    date = fields.Date(load_default=None)
