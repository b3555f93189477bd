"""Types of the rows in the ``accounts`` collection, and of their sums.

An account's id is "volunteer:<id>" or "issued:<organisation id>:<YYYY-MM>". Hours imported without
a month are issued from "issued:<organisation id>:<YYYY>" or "…:undated".
"""

from typing import TypedDict


class ChainHead(TypedDict, total=False):
    """The keys of a row such as "chain:record:0", which is stored and read with the accounts."""

    number: int  # of the chain's last block
    digest: bytes


class Account(ChainHead, total=False):
    """A running balance or, with only the inherited keys, a chain head.

    The type is not total, because queries project subsets of its keys.
    """

    _id: str
    minutes: int  # sum of the account's journal lines; all accounts sum to 0
    back_minutes: int  # the back-entered part; absent means 0
    imported_minutes: int  # the imported part; absent means 0
    timed_imports: int  # volunteer accounts only: the imported journals with times or an overlap
    journals: int  # number of lines; every write changes it, so concurrent transactions conflict
    attendances: int  # 人次, including imported ones
    star: int  # volunteer accounts only: the highest star rating announced, if any
    organisation_id: str  # issuing accounts only
    month: str  # issuing accounts only


class IssuedTotal(TypedDict):
    """The sum of several issuing accounts, with the issued minutes as positive numbers."""

    _id: str  # the month or the organisation's id
    minutes: int
    back_minutes: int
    imported_minutes: int
    attendances: int
