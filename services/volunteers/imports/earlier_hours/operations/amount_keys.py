"""Build the stored row of an amount, with the key that recognises it in a later upload.

A key is "<content>.<position>". The content is a hash of the period, activity, minutes and record
ID, and the position counts the volunteer's amounts with that content. So two rows of 2 hours on
2019-03-05 get the keys "<hash>.1" and "<hash>.2".
"""

from functools import lru_cache
from sys import intern

from services.volunteers.imports.earlier_hours.domain import (
    Amount,
    EarlierRow,
)
from shared.ids import id_from
from shared.parsing.identity_numbers import redact
from shared.storage.names import normalise_name


@lru_cache(maxsize=4_096)
def clean_title(amount: Amount) -> str:
    return " ".join(redact(amount.title).split())


@lru_cache(maxsize=4_096)
def hash_content(amount: Amount, reference: str | None) -> str:
    """Return an amount's content. It is stored, so a change here breaks the match with old rows."""
    parts = (amount.period, normalise_name(clean_title(amount)), str(amount.minutes))
    return id_from(*parts, reference or "") + "h" * amount.is_honorary


def build_first_row(amount: Amount, source: str, reference: str | None = None) -> EarlierRow:
    """Build the row of an amount that the volunteer has no other of."""
    return build_row(amount, f"{hash_content(amount, reference)}.1", source)


def build_row(amount: Amount, key: str, source: str) -> EarlierRow:
    return {
        "key": key,
        "date": intern(amount.period) or None,
        "title": intern(clean_title(amount)) or None,
        "source": intern(redact(source)),
        "minutes": amount.minutes,
        "honorary": amount.is_honorary,
    }
