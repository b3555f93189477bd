"""Work out what an account adds to a wallet, given the accounts that were carried over before.

An account's *history* is what one time bank gave for that person before. Its name is stored under
the key "book". The latest balance counts: after February's 12 hours, March's 14 add 2, and
January's 10 add nothing.

A complete account states the whole balance, while an incomplete one only lists lines that may
continue earlier ones.

A cumulative account states the spending of all time, and ``until`` is the last period that an
account covers. In a ``CarriedAccount``, the deposited and spent minutes are the change to the
wallet, and not the file's figures.
"""

from collections import Counter
from collections.abc import Iterable, Sequence
from typing import NamedTuple

from services.volunteers.imports.earlier_hours.domain import (
    BankAccount,
    CarriedAccount,
    changes_wallet,
)
from services.volunteers.imports.earlier_hours.store import EarlierGroup

# How often each (date, minutes) occurs. Negative minutes were spent.
Lines = Counter[tuple[str, int]]


class Entry(NamedTuple):
    """An account in a history, with the import that brought it."""

    import_id: str
    source: str
    carried: CarriedAccount


class AccountHistory:
    """The earlier accounts that a new one continues, oldest import first.

    ``is_separate`` is the user's answer that the file comes from another bank. ``has_account`` says
    that these very figures were carried over before. An approval gives the ``name`` of the history
    that the upload chose.
    """

    def __init__(
        self,
        account: BankAccount,
        source: str,
        groups: Sequence[EarlierGroup],
        *,
        is_separate: bool,
        name: str | None = None,
    ) -> None:
        self._account = account
        self._groups = groups
        entries = _list_entries(account, groups)
        same = [item for item in entries if item.carried["key"] == account["key"]]
        alike = [item for item in entries if item.source == source]
        # Continue the history that has this very account, else the latest from the same source,
        # else the latest of any. With ``is_separate`` or a name, only the first of these applies.
        chosen = same or ([] if is_separate or name else alike or entries)
        self._name = chosen[-1].carried["book"] if chosen else name or account["key"]
        self._is_separate = is_separate
        self.entries = [item for item in entries if item.carried["book"] == self._name]
        if not is_separate:
            self.entries += _list_earnings(account, groups)
        self.entries.sort(key=lambda item: item.import_id)
        self.has_account = bool(same)
        self._is_same_source = any(item.source == source for item in self.entries)

    @property
    def accounts(self) -> list[BankAccount]:
        return [item.carried["account"] for item in self.entries]

    @property
    def balance(self) -> int:
        return _balance_of(self.accounts)

    @property
    def has_changed_wallet(self) -> bool:
        """False if the history is empty, or only its hours were approved."""
        return any(changes_wallet(item.carried) for item in self.entries)

    @property
    def served_minutes(self) -> int:
        """The hours served that were imported with the history, or before its balances were."""
        import_ids = {item.import_id for item in self.entries}
        lines = {line for account in self.accounts for line in _lines_of(account)}
        rows = {
            row["key"]: row["minutes"]
            for group in self._groups
            for row in group.rows
            if group.import_id in import_ids
            or (group.is_approved and (row["date"] or "", row["minutes"]) in lines)
        }
        return sum(rows.values())

    @property
    def is_continued(self) -> bool:
        """Whether the figures themselves show how the new account relates to the history.

        If they do not, the caller asks the user or leaves the balance out. Dated lines can be
        placed in the history. A stated balance must equal the history's, with or without the new
        lines, or be an older one from the same source.
        """
        account = self._account
        if self.has_account or not self.entries:
            return True
        if not account["is_complete"]:
            is_undated = any(item["is_complete"] and not item["until"] for item in self.accounts)
            return not is_undated and all(line["date"] for line in account["lines"])
        expected = self.balance + _sum(self._new_lines())
        is_superseded = self._is_superseded() and self._is_same_source
        return is_superseded or account["balance_minutes"] in (expected, self.balance)

    @property
    def has_grown(self) -> bool:
        """Whether the account looks like a later version of the history's last summary."""
        account = self._account
        last = self.accounts[-1]
        return (
            account["is_cumulative"]
            and last["is_cumulative"]
            and account["served_minutes"] >= last["served_minutes"]
            and account["spent_minutes"] >= last["spent_minutes"]
        )

    def carry(self, import_id: str) -> CarriedAccount | None:
        """Return the account with its change to the wallet, or None if that is nothing."""
        account = self._account
        accounts = self.accounts
        # Place the account in the order of the imports, which may be approved in another order.
        accounts.insert(sum(item.import_id < import_id for item in self.entries), account)
        held = sum(item.carried["deposited_minutes"] for item in self.entries)
        spent_before = sum(item.carried["spent_minutes"] for item in self.entries)
        change = _balance_of(accounts) - (held - spent_before)
        # The net change is settled. This only decides how much new spending is recorded with it.
        if not self.has_changed_wallet:
            spent = account["spent_minutes"]
        elif self.has_account or self._is_superseded():
            spent = 0
        elif account["is_cumulative"]:
            spent = account["spent_minutes"] - spent_before
        else:
            spent = -_sum(Counter({k: n for k, n in self._new_lines().items() if k[1] < 0}))
        brings_freeze = "frozen_for" in account and not self.has_account
        if not (change or brings_freeze) and (self.has_changed_wallet or not spent):
            return None
        # Keep both figures at 0 or more, while deposited minus spent equals the change.
        spent = max(spent, -change, 0)
        return {**self.carry_nothing(), "deposited_minutes": change + spent, "spent_minutes": spent}

    def carry_nothing(self) -> CarriedAccount:
        """Return the account without a change to the wallet, so that later ones can continue it."""
        return {
            "key": self._account["key"],
            "book": self._name,
            "is_separate": self._is_separate,
            "deposited_minutes": 0,
            "spent_minutes": 0,
            "account": self._account,
        }

    def _new_lines(self) -> Lines:
        """Return the account's lines that the history lacks.

        The union of counters takes the larger count, so a line that two files repeat is known once.
        """
        known: Lines = Counter()
        for account in self.accounts:
            known |= _lines_of(account)
        return _lines_of(self._account) - known

    def _is_superseded(self) -> bool:
        """Return whether the history has a complete account of a later date than the new one."""
        complete = (item for item in self.accounts if item["is_complete"])
        return any(_is_before(self._account["until"], item["until"]) for item in complete)


def _list_entries(account: BankAccount, groups: Sequence[EarlierGroup]) -> list[Entry]:
    """List the carried accounts. Of merged profiles with the same one, the first listed has it."""
    entries = []
    owners: dict[str, str] = {}
    for group in groups:
        carried = group.carried
        if not carried or (carried["key"] == account["key"] and not group.is_approved):
            continue  # the approval of the later import leaves out what the first has brought
        if _is_overtaken(group, groups):
            continue
        if owners.setdefault(carried["key"], group.volunteer_id) == group.volunteer_id:
            entries.append(Entry(group.import_id, group.source, carried))
    return sorted(entries, key=lambda item: item.import_id)


def _is_overtaken(group: EarlierGroup, groups: Iterable[EarlierGroup]) -> bool:
    """Check for a pending summary that will add nothing, as a later version is approved."""
    if group.is_approved or not (group.is_summary and group.carried):
        return False
    later = (other for other in groups if other.is_approved and other.import_id > group.import_id)
    summaries = (other.carried for other in later if other.is_summary and other.carried)
    return any(carried["book"] == group.carried["book"] for carried in summaries)


def _list_earnings(account: BankAccount, groups: Iterable[EarlierGroup]) -> list[Entry]:
    """List the imports that have paid time credits for the same hours, as deposits."""
    entries = []
    own = _lines_of(account)
    for group in (item for item in groups if item.has_earned):
        rows = [row for row in group.rows if not row["honorary"]]
        if not any(own[row["date"] or "", row["minutes"]] for row in rows):
            continue
        minutes = sum(row["minutes"] for row in rows)
        earned: BankAccount = {
            "key": group.import_id,
            "served_minutes": minutes,
            "spent_minutes": 0,
            "balance_minutes": minutes,
            "until": "",
            "is_complete": False,
            "is_cumulative": False,
            "lines": [{"date": row["date"] or "", "minutes": row["minutes"]} for row in rows],
        }
        carried: CarriedAccount = {
            "key": group.import_id,
            "book": "",
            "is_separate": False,
            "deposited_minutes": minutes,
            "spent_minutes": 0,
            "account": earned,
        }
        entries.append(Entry(group.import_id, group.source, carried))
    return entries


def _balance_of(accounts: Iterable[BankAccount]) -> int:
    """Return the latest stated balance, plus the lines after it, each counted once."""
    balance = 0
    until = ""
    later: Lines = Counter()
    for account in {item["key"]: item for item in accounts}.values():
        if not account["is_complete"]:
            lines = _lines_of(account).items()
            later |= Counter({k: n for k, n in lines if not k[0] or _is_after(k[0], until)})
        elif not _is_before(account["until"], until):
            balance = account["balance_minutes"]
            until = account["until"]
            later = Counter({k: n for k, n in later.items() if _is_before(until, k[0])})
    return balance + _sum(later)


def _lines_of(account: BankAccount) -> Lines:
    return Counter((line["date"], line["minutes"]) for line in account["lines"])


def _sum(lines: Lines) -> int:
    return sum(minutes * count for (_, minutes), count in lines.items())


def _is_before(period: str, other: str) -> bool:
    """Compare as far as both are known: 2024 is before 2025-03, but not before 2024-03."""
    length = min(len(period), len(other))
    return period[:length] < other[:length]


def _is_after(period: str, until: str) -> bool:
    return not until or _is_before(until, period)
