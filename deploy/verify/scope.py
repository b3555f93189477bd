"""The records that a check reads: all of them, or those that have changed since a checkpoint.

The methods return MongoDB filters, which are empty if everything is in scope.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import NamedTuple

from services.hours.core.ledger.domain.blocks import Head
from services.hours.core.ledger.domain.imported import IMPORTED_VOLUME
from shared.storage.mongo import Document

Ids = Sequence[str] | None
"""The ids in scope; None stands for all."""


class Checkpoint(NamedTuple):
    """Events before ``at`` are verified, and so is each ledger chain up to its head."""

    at: datetime
    heads: Mapping[str, Head]


@dataclass(frozen=True, slots=True)
class Scope:
    """The default is everything; ``changes.find_scope`` builds a narrower one.

    volunteer_ids  people whose hours changed, and all profiles that they were ever merged with
    journal_ids    the new journals of the hours ledger
    issuers        the organisations' accounts in those journals, such as issued:<id>:2026-03
    volumes        the ledger volumes that can hold journals of those accounts
    months         the months, such as 2026-03, whose statistics are recounted
    currency_ids   the new journals of the time-credit ledger
    wallets        the wallets in those journals
    has_imports    whether the statistics of imported hours may have changed
    """

    checkpoint: Checkpoint | None = None
    volunteer_ids: Ids = None
    journal_ids: Ids = None
    issuers: Ids = None
    volumes: Sequence[int] | None = None
    months: Ids = None
    currency_ids: Ids = None
    wallets: Ids = None
    has_imports: bool = True

    def of_volunteers(self, field: str = "volunteer_id") -> Document:
        return among(field, self.volunteer_ids)

    @property
    def journals(self) -> Document:
        """A filter for the volunteers' journals, however old. The range covers every volume."""
        return self.of_volunteers() and {
            "volume": {"$gte": IMPORTED_VOLUME},
            **self.of_volunteers(),
        }

    @property
    def imported_journals(self) -> Document:
        return self.of_volunteers() and {"volume": IMPORTED_VOLUME, **self.of_volunteers()}

    @property
    def issuer_journals(self) -> Document:
        """A filter for the issuers' journals, whoever they credit."""
        return among("volume", self.volumes) | among("lines.account", self.issuers)


EVERYTHING = Scope()


def among(field: str, values: Sequence[object] | None) -> Document:
    """Return a filter for these values, or an empty one for None."""
    return {} if values is None else {field: {"$in": list(values)}}
