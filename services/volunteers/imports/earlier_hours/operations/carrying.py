"""Decide, row by row, which balances of a file are carried over, and ask where that is unclear.

If 10 hours were deposited and 3 spent but the sheet says that 8 are left, the import asks whether
to carry over 7, 8 or nothing. A balance that is left out gets a warning, and a later upload adds
it.

An *account* is one person's figures in a time bank's file. Its *history* is her accounts from the
same bank in earlier imports.
"""

from collections.abc import Iterable, Sequence
from typing import NamedTuple

from services.volunteers.imports.earlier_hours.domain import (
    Amount,
    BankAccount,
    CarriedAccount,
    changes_wallet,
    wallet_change,
)
from services.volunteers.imports.earlier_hours.operations.bank_books import AccountHistory
from services.volunteers.imports.earlier_hours.operations.dependencies import Dependencies
from services.volunteers.imports.earlier_hours.operations.people import MatchedPerson
from services.volunteers.imports.earlier_hours.operations.reading.bank_figures import (
    find_unreadable,
    read_figures,
)
from services.volunteers.imports.earlier_hours.operations.reading.bank_model import Account, RowKey
from services.volunteers.imports.earlier_hours.operations.reading.findings import findings_of
from services.volunteers.imports.earlier_hours.store import EarlierGroup, EarlierHours
from shared.ids import id_from
from shared.imports.columns import CellUnreadable
from shared.imports.importer import ParsedRow
from shared.imports.questions import Labels, Question, ask_to_choose
from shared.parsing.identity_numbers import redact
from shared.refusal import Invalid
from shared.storage.mongo import Document

_LEAVE = "leave"
_STATED = "stated"
_COMPUTED = "computed"
_DEBT = "debt"
_CONTINUE = "continue"
_SEPARATE = "separate"
_LEAVE_LABEL = "暂不结转余额，只导入服务时长", "Leave the balance for later, and import the hours"


class BalanceUnclear(Invalid):
    zh = "此人的时间银行余额有疑问，请选择如何结转。"
    en = "This volunteer's time bank balance is in doubt. Choose what to carry over."


class Outcome(NamedTuple):
    """The decision on one account. Without ``carried``, a ``warning`` may say why."""

    volunteer_id: str
    carried: CarriedAccount | None = None
    history: AccountHistory | None = None
    warning: str = ""
    """The key of a text in preview.py."""
    question: Question | None = None


def account_of(row: ParsedRow) -> Account | None:
    """Return the account that the row belongs to, or the one that it is in a file of Move out."""
    minutes = balance.minutes if (balance := row.values.get("wallet")) else 0
    frozen_for = row.values.get("frozen_for")
    if not (minutes or frozen_for):
        return findings_of(row).accounts.get(_key_of(row))
    figures: BankAccount = {
        "key": id_from("wallet", row.values["reference"] or "", str(minutes)),
        "served_minutes": 0,
        "spent_minutes": 0,
        "balance_minutes": minutes,
        "until": "",
        "is_complete": True,
        "is_cumulative": False,
        "lines": [],
    }
    if frozen_for:
        figures["frozen_for"] = frozen_for
    if months := row.values.get("wallet_months"):
        figures["months"] = months
    return Account(row.values["name"] or "", {_key_of(row)}, _key_of(row), figures, is_stated=True)


class Balances:
    """The accounts of one file, as its rows are checked."""

    def __init__(self, repository: EarlierHours, job: Document, dependencies: Dependencies) -> None:
        self._repository = repository
        self._dependencies = dependencies
        self._job = job
        self._imports: dict[str, list[EarlierGroup]] = {}
        self._outcomes: dict[Account, Outcome] = {}
        self._accepted: dict[Account, set[RowKey]] = {}
        # The volunteers for whom this file has completed an account. Only the first is carried
        # over.
        self._closed: set[str] = set()

    def load(self, people: Iterable[MatchedPerson]) -> None:
        """Read what earlier imports gave these volunteers, in one query."""
        new = (person for person in people if person.volunteer_id not in self._imports)
        if records := {person.volunteer_id: person.record_ids for person in new}:
            for key, imports in self._repository.earlier_groups(records, self._job["_id"]).items():
                self._imports[key] = imports
                self._dependencies.note_compared(key, imports)

    def list_pending(self, outcome: Outcome) -> list[EarlierGroup]:
        """List the imports that await approval, and that the outcome may have been decided by."""
        imports = self._imports[outcome.volunteer_id]
        pending = [earlier for earlier in imports if earlier.carried and not earlier.is_approved]
        if outcome.history is None:
            return pending if outcome.warning in ("balance_exists", "overspent") else []
        import_ids = {entry.import_id for entry in outcome.history.entries}
        return [earlier for earlier in pending if earlier.import_id in import_ids]

    def decide(self, account: Account, row: ParsedRow, person: MatchedPerson) -> Outcome:
        """Return the outcome of a row's account. Its last row raises the open question."""
        if field := find_unreadable(row):
            raise CellUnreadable(field=field, zh="小时数，如 2.5", en="hours, such as 2.5")
        if account not in self._outcomes:
            self.load([person])
            imports = self._imports[person.volunteer_id]
            self._outcomes[account] = _decide(account, row, person.volunteer_id, imports, self._job)
        outcome = self._outcomes[account]
        if outcome.question and _key_of(row) == account.last_row:
            field = "balance" if "balance" in row.present else "name"
            raise BalanceUnclear(field=field).asking(outcome.question)
        return outcome

    def accept(self, account: Account, row: ParsedRow, person: MatchedPerson) -> Outcome | None:
        """Note a valid row, after ``decide``. Return the outcome only for an account's last row."""
        outcome = self._outcomes[account]
        accepted = self._accepted.setdefault(account, set())
        if outcome.volunteer_id == person.volunteer_id:
            accepted.add(_key_of(row))
        if _key_of(row) != account.last_row:
            return None
        # A row was refused, skipped or matched to someone else, so the balance cannot be trusted.
        if accepted != account.rows:
            return Outcome(person.volunteer_id, warning="balance_held")
        if person.volunteer_id in self._closed:
            return Outcome(person.volunteer_id, warning="second_balance")
        self._closed.add(person.volunteer_id)
        return outcome


def _decide(
    account: Account,
    row: ParsedRow,
    volunteer_id: str,
    imports: Sequence[EarlierGroup],
    job: Document,
) -> Outcome:
    """Decide on an account, given the row's answers and the volunteer's earlier ``imports``."""
    if not (figures := account.figures):
        return Outcome(volunteer_id, warning=account.warning)
    if account.stated_balance is not None:  # the sheet disagrees with its own figures
        question = _ask_about_difference(account, figures, account.stated_balance, row)
        choice = row.answers.get(question.key)
        if choice not in (_STATED, _COMPUTED):
            return _leave(volunteer_id, "figures_differ", question, row)
        if choice == _STATED:
            # The key identifies the figures, so another balance needs another key.
            key = f"{figures['key']}-{account.stated_balance}"
            figures = {**figures, "key": key, "balance_minutes": account.stated_balance}

    imports = _list_relevant(imports, figures, job["source"])
    history = AccountHistory(figures, job["source"], imports, is_separate=False)
    if not history.is_continued:
        question = _ask_about_history(account, figures, history)
        choice = row.answers.get(question.key)
        if choice == _SEPARATE:
            history = AccountHistory(figures, job["source"], imports, is_separate=True)
        elif choice is None and history.has_grown:  # or its hours would count twice
            return Outcome(volunteer_id, history=history, question=question)
        elif choice != _CONTINUE:
            outcome = _leave(volunteer_id, "balance_exists", question, row)
            return outcome._replace(history=history if history.has_grown else None)
    return _carry(account, history, row, volunteer_id, job)


def _carry(
    account: Account, history: AccountHistory, row: ParsedRow, volunteer_id: str, job: Document
) -> Outcome:
    """Carry an account over, unless it ends in a debt that neither sheet nor user confirms."""
    carried = history.carry(job["_id"])
    change = wallet_change(carried)
    if change < 0 and history.balance + change < 0:
        question = _ask_about_debt(account, history.balance + change)
        if not (account.is_stated or row.answers.get(question.key) == _DEBT):
            return _leave(volunteer_id, "overspent", question, row)
        return Outcome(volunteer_id, carried, history, "overdrawn")
    is_unlisted = account.has_unlisted_opening and not history.entries
    return Outcome(volunteer_id, carried, history, "unlisted_opening" if is_unlisted else "")


def _leave(volunteer_id: str, warning: str, question: Question, row: ParsedRow) -> Outcome:
    """Leave the balance out with a warning, once the uploader has answered ``question`` so."""
    is_open = row.answers.get(question.key) != _LEAVE
    return Outcome(volunteer_id, warning=warning, question=question if is_open else None)


def _list_relevant(
    imports: Sequence[EarlierGroup], figures: BankAccount, source: str
) -> Sequence[EarlierGroup]:
    """Leave out the imports that gave no time credits, if they would only raise a question."""
    history = AccountHistory(figures, source, imports, is_separate=False)
    if history.is_continued or history.has_changed_wallet or _has_more_service(figures, history):
        return imports
    # Neither the hours nor the time credits can count twice, so there is nothing to ask.
    return [earlier for earlier in imports if changes_wallet(earlier.carried) or earlier.has_earned]


def _has_more_service(figures: BankAccount, history: AccountHistory) -> bool:
    return history.has_grown and figures["served_minutes"] > history.accounts[-1]["served_minutes"]


def is_total(amounts: Sequence[Amount], account: Account) -> bool:
    """Check for a summary's row, whose one amount is the hours of all time."""
    is_cumulative = bool(account.figures and account.figures["is_cumulative"])
    return is_cumulative and len(account.rows) == len(amounts) == 1 and not amounts[0].period


def subtract_from_total(total: Amount, history: AccountHistory) -> list[Amount]:
    """Return the part of a summary's total that its history lacks, if any."""
    # Another upload of a summary may add as much as the first did, so it needs another title.
    verb = "补足" if history.has_account else "累计"
    title = f"{verb}至{_hours(total.minutes)}小时"
    excess = total._replace(minutes=total.minutes - history.served_minutes, title=title)
    return [excess] if excess.minutes > 0 else []


def leave_out_restated(
    amounts: Sequence[Amount], account: Account, history: AccountHistory | None
) -> list[Amount]:
    """Count hours served once where an account continues a history.

    March's opening balance is February's closing one, and no new service. A summary that has grown
    from 100 to 120 hours adds 20.
    """
    if not (history and account.figures and history.entries):
        return list(amounts)
    held = history.served_minutes
    if held and is_total(amounts, account):
        return subtract_from_total(amounts[0], history)
    closing_balances = {item["balance_minutes"] for item in history.accounts if item["is_complete"]}
    is_known = any(item["key"] == account.figures["key"] for item in history.accounts)
    # The opening balance is a repeat if it equals the history's balance. On a second upload the
    # history already includes this account, so compare with the other closing balances.
    earlier = (
        closing_balances - {account.figures["balance_minutes"]} if is_known else {history.balance}
    )
    if held and account.opening in earlier:
        return [amount for amount in amounts if not amount.is_balance]
    return list(amounts)


def describe_figures(row: ParsedRow, account: Account) -> tuple[list[str], list[str]]:
    """Word what a row spent or received and, in an account's last row, its three figures."""
    parts: list[tuple[str, str, int]] = []
    findings = findings_of(row)
    if (bank := findings.bank) and len(account.rows) > 1:
        own = read_figures(row, bank)
        changes = (
            ("支出", "spent", max(own.spent, 0)),
            ("退回", "refunded", max(-own.spent, 0)),
            ("其他收入", "received", own.received),
            ("冲减前面的存入", "taken from earlier deposits", own.cancelled),
            (
                "已减去后面冲减的",
                "after a later correction of",
                findings.corrected.get(row.number, 0),
            ),
        )
        parts += [change for change in changes if change[2]]
    if account.figures and _key_of(row) == account.last_row:
        figures = account.figures
        stated = account.stated_balance
        parts.append(("共服务", "served in all", figures["served_minutes"]))
        parts.append(("共支出", "spent in all", figures["spent_minutes"]))
        parts.append(("余额", "balance", figures["balance_minutes"] if stated is None else stated))
    return (
        [f"{zh} {_hours(minutes)} 小时" for zh, _, minutes in parts],
        [f"{en} {_hours(minutes)} h" for _, en, minutes in parts],
    )


def _key_of(row: ParsedRow) -> RowKey:
    """Return the sheet, the row number and the person's position among the row's names."""
    return row.sheet, row.number, row.share.position


def _hours(minutes: int) -> str:
    return f"{round(minutes / 60, 2):g}"


def _ask_about_difference(
    account: Account, figures: BankAccount, stated_minutes: int, row: ParsedRow
) -> Question:
    name = redact(account.name)
    spent = _hours(figures["spent_minutes"])
    deposited = _hours(figures["balance_minutes"] + figures["spent_minutes"])
    computed = _hours(figures["balance_minutes"])
    stated = _hours(stated_minutes)
    zh = f"{name}存入 {deposited} 小时，支出 {spent} 小时，"
    zh += f"应余 {computed} 小时，表中却是 {stated} 小时。"
    en = f"{name} deposited {deposited} h and spent {spent} h, which leaves {computed} h, "
    en += f"but the sheet says {stated} h. Which balance is right?"
    labels = {
        _LEAVE: _LEAVE_LABEL,
        _STATED: (f"按表中的 {stated} 小时", f"The sheet's {stated} h"),
        _COMPUTED: (f"按算出的 {computed} 小时", f"The computed {computed} h"),
    }
    sheet, number, _ = account.last_row
    key = f"balance in {row._replace(sheet=sheet, number=number).reference}"
    group = "余额对不上的，都暂不结转", "Leave all balances that do not add up for later"
    return ask_to_choose(key, f"{zh}余额按哪个结转？", en, labels)._replace(group=group)


def _ask_about_history(account: Account, figures: BankAccount, history: AccountHistory) -> Question:
    name = redact(account.name)
    before = _hours(history.balance)
    own = _hours(figures["balance_minutes"])
    zh = (
        f"有的人已结转过余额，如{name}此前 {before} 小时，本表 {own} 小时。本表与此前的是什么关系？"
    )
    en = f"Some balances were carried over before: {name} had {before} h, and has {own} h here. "
    labels: Labels = {
        _LEAVE: _LEAVE_LABEL,
        _CONTINUE: ("同一本账，本表较新：按本表更新", "The same bank, later: update the wallets"),
        _SEPARATE: ("另一本账：两个余额相加", "Another bank: add its balances"),
    }
    if history.has_grown:
        labels = {choice: labels[choice] for choice in (_CONTINUE, _SEPARATE, _LEAVE)}
    key = "later balances" if history.has_grown else "other balances"
    return ask_to_choose(key, zh, f"{en}What is this file?", labels)


def _ask_about_debt(account: Account, minutes: int) -> Question:
    name = redact(account.name)
    debt = _hours(-minutes)
    zh = f"有的人支出多于存入，如{name}多出 {debt} 小时，可能是表中缺少以前的存入。如何结转？"
    en = f"Some people spent more than they deposited, {name} by {debt} h. "
    en += "Earlier deposits may be missing. What should be carried over?"
    labels = {
        _LEAVE: _LEAVE_LABEL,
        _DEBT: ("确实透支，余额记为负数", "The debt, as a negative balance"),
    }
    return ask_to_choose("negative balances", zh, en, labels)
