"""The findings about a time bank's tables, and about each person's account in them."""

from dataclasses import dataclass, field
from decimal import Decimal
from enum import StrEnum

from services.volunteers.imports.earlier_hours.domain import BankAccount

FIELDS = ("change", "opening", "received", "spent", "spent_total", "served_total", "balance")
RowKey = tuple[str, int, int]
"""A row's table and number, and the position of a person among those that it names."""


class EntryType(StrEnum):
    """The meaning of one line of a passbook."""

    SERVED = "served"
    RECEIVED = "received"  # a gift or a bonus, which is no service
    SPENT = "spent"
    REFUND = "refund"
    OPENING = "opening"
    CORRECTION = "correction"  # lowers or cancels earlier service
    TOTAL = "total"
    UNKNOWN = "unknown"


@dataclass
class Bank:
    """The way in which one table states its figures."""

    entry_types: dict[int, EntryType] = field(default_factory=dict)
    """By row number. A row without one is service."""
    is_carried: bool = True
    """True if its balances go into wallets. False for points that have no rate in hours."""
    points_per_hour: Decimal | None = None
    has_own_deposits: bool = False
    """True if the deposits have a column beside the hours served, and may differ from them."""
    counts_as_service: bool = True
    """False if its figures change only the wallet, and add nothing to the hours served."""
    derives_service: bool = False
    """True if the hours served are the balance plus what was spent."""
    has_service_columns: bool = False
    """True if it has columns of hours that are read as in any other table."""
    writes_spending_negative: bool = False
    omits_earlier_spending: bool = False
    """True if deposits are of all time (累计存入) but spending is of one period (本月支取)."""
    has_inflow: bool = True
    """True if it lists service, other income or an opening balance."""
    has_outflow: bool = True
    """True if it lists spending."""
    is_passbook: bool = False
    """True if a person may have several rows. Otherwise equal names are different people."""
    is_periodic: bool = False
    """True if the figures are those of a period, so that the balance may hold earlier ones."""
    opening_title: str = "期初结转"


@dataclass(eq=False)
class Account:
    """One person's rows. The balance is carried over with the last row, if all were valid."""

    name: str
    rows: set[RowKey]
    last_row: RowKey
    figures: BankAccount | None
    """None if they are not known, for the reason that ``warning`` names."""
    warning: str = "balance_held"
    opening: int | None = None
    stated_balance: int | None = None
    """The sheet's balance, if it is not the one in ``figures``, which the other cells give."""
    is_stated: bool = False
    """True if the balance stands in a cell."""
    has_unlisted_opening: bool = False
    """True if the balance includes hours from before the table, which no row lists."""
