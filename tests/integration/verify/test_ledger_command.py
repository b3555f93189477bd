"""``kindhours ledger`` reports each fault and rebuilds balances without changing the journals.

``sealed_dataset`` holds the hours ledger and the time-credit ledger, with signed checkpoints
(seals). Journals are their entries; "accounts" and "purses" (wallets) store their balances and
the heads of their hash chains. LI is a volunteer's wallet with 15 minutes, WANG another
volunteer's account, and ISSUED the organisation's. ``change(collection, id, **fields)`` and
``remove(collection, *ids)`` return a function that damages the dataset.
"""

from collections.abc import Callable
from typing import Any

import pytest
from click.testing import CliRunner, Result

from deploy.cli import main
from shared.storage import leases
from shared.storage.mongo import Document
from tests.integration.verify.dataset import ORGANISATION, PEOPLE, Dataset
from tests.integration.verify.ledgers import LI, Tampering, change, remove
from tests.support.recount import recount

Run = Callable[..., Result]
ISSUED = f"issued:{ORGANISATION}:2026-11"
WANG = f"volunteer:{PEOPLE[1]}"


@pytest.fixture
def run(sealed_dataset: Dataset, monkeypatch: pytest.MonkeyPatch) -> Run:
    """Return a function that runs ``kindhours ledger`` on the dataset."""
    monkeypatch.setattr("deploy.commands.ledger.open_databases", lambda _: sealed_dataset.databases)
    env = {"MONGO_URI": "mongodb://given", "AMQP_URI": "amqp://given"}
    return lambda *arguments: CliRunner().invoke(main, ["ledger", *arguments], env=env)


def balances(dataset: Dataset) -> dict[str, list[Document]]:
    hours = dataset.databases.hours
    return {name: list(hours[name].find().sort("_id")) for name in ("accounts", "purses")}


def ledger_documents(dataset: Dataset) -> dict[str, list[Document]]:
    hours = dataset.databases.hours
    names = ("journals", "currency_journals", "seals")
    return {name: list(hours[name].find().sort("_id")) for name in names}


def test_verify_reports_intact_ledgers_as_consistent(run: Run) -> None:
    result = run("verify")
    assert result.exit_code == 0, result.output
    blocks = ("hours ledger blocks", "time-credit ledger blocks")
    for step in (*blocks, "signed checkpoints", "sums", "balances"):
        assert f"{step} " in result.output
    assert "both ledgers are consistent" in result.output


def test_verify_names_each_fault_and_exits_with_1(run: Run, sealed_dataset: Dataset) -> None:
    change("purses", LI, minutes=5_000)(sealed_dataset)
    change("accounts", WANG, attendances=7)(sealed_dataset)
    remove("journals", f"{sealed_dataset.attended[0]}-000")(sealed_dataset)
    result = run("verify")
    assert result.exit_code == 1
    assert f"wallet {LI} has 5000 minutes, its journals 15" in result.output
    assert f"account {WANG} has 7 attendances, its journals 2" in result.output
    assert f"journal {sealed_dataset.attended[0]}-000 is missing from block" in result.output


@pytest.mark.parametrize(
    "damage",
    [
        [change("purses", LI, minutes=5_000, spent=0)],
        [change("purses", LI, minutes="120")],
        [change("accounts", WANG, minutes=-1, journals=0, attendances=9)],
        [remove("accounts", ISSUED), remove("accounts", WANG)],
        [remove("purses", LI, f"pool:{ORGANISATION}")],
        [remove("accounts", "chain:record:0"), remove("purses", "chain:currency:0")],
        [change("purses", "chain:currency:0", number=1)],
        [lambda dataset: dataset.databases.hours["purses"].drop(),
         lambda dataset: dataset.databases.hours["accounts"].drop()],
    ],
)  # fmt: skip
def test_balances_are_restored_from_the_journals(
    run: Run, sealed_dataset: Dataset, damage: list[Tampering]
) -> None:
    before, journals = balances(sealed_dataset), ledger_documents(sealed_dataset)
    for tamper in damage:
        tamper(sealed_dataset)
    damaged = balances(sealed_dataset)
    dry = run("rebuild", "--dry-run")
    assert balances(sealed_dataset) == damaged, "a dry run corrects nothing"
    assert dry.exit_code == 0, dry.output
    assert "would be corrected" in dry.output
    assert run("rebuild").exit_code == 0
    assert balances(sealed_dataset) == before
    assert "0 corrected" in run("rebuild").output
    assert balances(sealed_dataset) == before, "two runs do the same as one"
    assert ledger_documents(sealed_dataset) == journals, "the journals are unchanged"
    assert run("verify").exit_code == 0


def test_rebuild_zeroes_an_account_without_journals(run: Run, sealed_dataset: Dataset) -> None:
    ghost: dict[str, Any] = {"_id": "volunteer:ghost", "minutes": 60, "journals": 1}
    sealed_dataset.databases.hours["accounts"].insert_one(dict(ghost))
    assert "volunteer:ghost: minutes 60 → 0" in run("rebuild").output
    row = sealed_dataset.databases.hours["accounts"].find_one({"_id": "volunteer:ghost"}) or {}
    assert (row["minutes"], row["journals"]) == (0, 0)
    assert recount(sealed_dataset.databases.hours).exact


def test_rebuild_keeps_a_wallets_freeze(run: Run, sealed_dataset: Dataset) -> None:
    change("purses", LI, minutes=1, frozen={"reason": "核查"})(sealed_dataset)
    assert run("rebuild").exit_code == 0
    row = sealed_dataset.databases.hours["purses"].find_one({"_id": LI}) or {}
    assert (row["minutes"], row["frozen"]) == (15, {"reason": "核查"})


def test_rebuild_refuses_tampered_journals(run: Run, sealed_dataset: Dataset) -> None:
    change("purses", LI, minutes=5_000)(sealed_dataset)
    change("journals", f"{sealed_dataset.attended[0]}-000", void=True)(sealed_dataset)
    before = balances(sealed_dataset)
    result = run("rebuild")
    assert result.exit_code == 1
    assert "cannot rebuild the balances" in result.output
    assert balances(sealed_dataset) == before


def test_a_second_concurrent_rebuild_is_refused(run: Run, sealed_dataset: Dataset) -> None:
    change("purses", LI, minutes=5_000)(sealed_dataset)

    leases.acquire(sealed_dataset.databases.hours, "rebuild_balances", "another", 60)
    result = run("rebuild")
    assert (result.exit_code, "already being rebuilt" in result.output) == (1, True)
    leases.release(sealed_dataset.databases.hours, "rebuild_balances", "another")
    assert run("rebuild").exit_code == 0
