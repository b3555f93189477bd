"""Choose the deposits of a passbook from which a correction is subtracted.

A later line may cancel hours that were deposited. After deposits of 60 and 120 minutes, a
correction of 60 cancels the first. One of 150 takes 120 from the second and 30 from the first.
"""

from collections.abc import Sequence

from services.volunteers.imports.earlier_hours.domain import Amount
from shared.parsing.partial_dates import split_when


def share_correction(minutes: int, text: str, deposits: Sequence[Amount]) -> dict[int, int]:
    """Return the minutes to subtract by index of ``deposits``, or nothing if they are too few.

    The deposits are oldest first. Those whose day or activity the text names come first, as in
    4月4日多记 (too much recorded on 4 April). Of these it takes the latest of the same size, else
    the latest that is large enough, else as many as it needs, from the latest back.
    """
    latest_first = [at for at in reversed(range(len(deposits))) if deposits[at].minutes > 0]
    dated = [at for at in latest_first if _names_date(text, deposits[at])]
    titled = [at for at in latest_first if deposits[at].title and deposits[at].title in text]
    both = [at for at in dated if at in titled]
    for indexes in (both, dated, titled, latest_first):
        sizes = {at: deposits[at].minutes for at in indexes}
        if sum(sizes.values()) >= minutes:
            return _take(minutes, sizes)
    return {}


def _names_date(text: str, deposit: Amount) -> bool:
    when = split_when(text)[0]
    if not when.month:
        return False
    year = when.year or deposit.period[:4]
    day = f"-{when.day:02}" if when.day else ""
    return deposit.period.startswith(f"{year}-{when.month:02}{day}")


def _take(minutes: int, sizes: dict[int, int]) -> dict[int, int]:
    equal = [at for at, size in sizes.items() if size == minutes]
    larger = [at for at, size in sizes.items() if size > minutes]
    shares = {}
    left = minutes
    for at in equal or larger or sizes:
        if left:
            shares[at] = min(left, sizes[at])
            left -= shares[at]
    return shares
