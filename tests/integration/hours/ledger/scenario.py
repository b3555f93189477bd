"""The operations that the ledger's state machine runs in random order."""

from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from datetime import datetime
from typing import Any

from services.hours.core.ledger.domain.journals import unreversed_stints
from services.hours.core.ledger.operations.reversal import reverse_journal
from services.hours.core.time_credits.domain.journals import build_time_credit_journal
from services.hours.core.time_credits.operations.expiry import expire_minutes
from services.hours.core.time_credits.operations.gifts import (
    donate_for_team,
    donate_minutes,
    transfer_minutes,
)
from services.hours.oversight.ledger_audit.operations import seal_books
from services.hours.oversight.public_notices.operations import finalise_notices, open_new_notices
from services.hours.store import Store
from shared.contracts.volunteers import OrganisationChanged, VolunteerRegistered
from shared.ids import id_from, new_id
from shared.refusal import Conflict
from shared.security.auth import Grant, Identity
from shared.storage.mongo import Db, Document
from tests.integration.hours.service import HoursService, organisation, person
from tests.integration.hours.time_credits.wallets import post
from tests.support.contexts import make_context
from tests.support.shared_apps import clear_database
from tests.unit.hours.attendances import ZONE, attendance

EAST, WEST = id_from("east"), id_from("west")
TEAM = id_from("team")
PEOPLE = {id_from(name): (f"V{place}", EAST) for place, name in enumerate(("li", "wang", "zhao"))}
SHIFTS = [("09:00", "11:30"), ("10:00", "16:00"), ("22:00", "26:00")]
_ROOT = Identity("auditor", "V9", (Grant("coordinator", "/"),))


class Scenario:
    """One run of the state machine; it starts by emptying both databases."""

    def __init__(self, service: HoursService, activities: Db) -> None:
        self.service = service
        self.activities = activities
        self.delivered: list[dict[str, Any]] = []
        self.purchases: list[tuple[str, str, int]] = []
        for database in (service.database, activities):
            clear_database(database)
        service.clock.now = datetime(2026, 6, 20, tzinfo=ZONE)
        service.store = Store(service.database, {1: bytes(32)}, rules=service.settings.rules)
        for key in (EAST, WEST):
            service.replicate(OrganisationChanged, organisation(key, f"/{key}/"))
        for who, (number, home) in PEOPLE.items():
            data = person(who, f"/{home}/", number=number, team_ids=[TEAM])
            service.replicate(VolunteerRegistered, data)
        team = {"name": "队", "organisation_id": EAST, "organisation_path": f"/{EAST}/"}
        leads = {"leader_ids": list(PEOPLE)[:1], "status": "active", "revision": 1}
        service.store.replicas.kept["teams"].keep([{"team_id": TEAM, **team, **leads}])

    def attend(self, name: int, times: tuple[int, int], day: int, void: bool) -> dict[str, Any]:
        """Create the next revision of attendance ``name``, also in the activities database."""
        key = id_from("attendance", f"{name}")
        before = [data for data in self.delivered if data["attendance_id"] == key]
        clock = [f"{minute // 60}:{minute % 60:02d}" for minute in times]
        home = (EAST, WEST)[name % 2]
        attendance_data = attendance(
            clock[0], clock[1], SHIFTS[name % 3],
            name=f"{name}", day=day, void=void, revision=len(before) + 1,
            volunteer_id=list(PEOPLE)[name % 3], shift_id=f"shift {name % 4}",
            organisation_id=home, organisation_path=f"/{home}/",
        )  # fmt: skip
        interval = {key: attendance_data[key] for key in ("attendance_id", "revision", "void")}
        for key in ("check_in_at", "check_out_at"):
            interval[key] = datetime.fromisoformat(attendance_data[key])
        row = {
            "volunteer_id": attendance_data["volunteer_id"],
            "shift_id": attendance_data["shift_id"],
        }
        self.activities["sign_ups"].replace_one(
            {"_id": attendance_data["sign_up_id"]}, {**row, "intervals": [interval]}, upsert=True
        )
        self.delivered.append(attendance_data)
        return attendance_data

    def reverse(self, place: int) -> None:
        """Reverse one of the current credits, as a coordinator."""
        stints = [stint for stint in unreversed_stints(self.service.journals()) if not stint.void]
        if stints:
            stint = stints[place % len(stints)]
            reverse_journal(
                f"{stint.attendance_id}-{stint.entry:03d}",
                "不在现场",
                by=_ROOT,
                context=self.service.context,
            )

    def advance_days(self, days: int) -> None:
        """Advance the clock and run the notice, seal and expiry jobs."""
        store, clock = self.service.store, self.service.clock
        while open_new_notices(context=make_context(store, clock, zone=ZONE)):
            pass
        clock.advance(days=days)
        while finalise_notices(context=make_context(store, clock, zone=ZONE)):
            pass
        seal_books(context=make_context(store, clock, zone=ZONE))
        expire_minutes(context=make_context(store, clock, zone=ZONE))

    def spend(self, how: str, who: int, minutes: int) -> bool:
        """Spend time credits; return False if that is refused."""
        with collect_refusals() as refused:
            self._spend(how, list(PEOPLE)[who % 3], minutes)
        return not refused

    def _spend(self, how: str, who: str, minutes: int) -> None:
        by, store, clock = Identity(who, PEOPLE[who][0]), self.service.store, self.service.clock
        if how in ("donate", "to team"):
            team_id = TEAM if how == "to team" else None
            donate_minutes(minutes, team_id, by=by, context=make_context(store, clock))
        elif how == "team":
            leader = Identity(next(iter(PEOPLE)), "V0")
            donate_for_team(TEAM, minutes, by=leader, context=make_context(store, clock))
        elif how == "transfer":
            other = [number for key, (number, _) in PEOPLE.items() if key != who][minutes % 2]
            transfer_minutes(other, minutes, by=by, context=make_context(store, clock, zone=ZONE))
        else:
            lines = {f"volunteer:{who}": -minutes, f"shop:{EAST}": minutes}
            key = new_id()
            post(
                self.service,
                build_time_credit_journal(f"redeem:{key}", "redeem", lines, at=clock()),
            )
            self.purchases.append((key, who, minutes))

    def refund(self, place: int) -> None:
        """Refund a purchase; refunding it again has no effect."""
        if self.purchases:
            key, who, minutes = self.purchases[place % len(self.purchases)]
            lines = {f"volunteer:{who}": minutes, f"shop:{EAST}": -minutes}
            post(
                self.service,
                build_time_credit_journal(
                    f"give_back:{key}", "give_back", lines, at=self.service.clock()
                ),
            )

    def spend_concurrently(self, who: int, amounts: list[int]) -> None:
        """Spend from one wallet in parallel, and assert that it is not overdrawn."""
        ways = ("donate", "to team", "transfer", "redeem")
        before = self.minutes(who)
        with ThreadPoolExecutor(len(amounts)) as threads:
            futures = [
                threads.submit(self.spend, ways[place % 4], who, minutes)
                for place, minutes in enumerate(amounts)
            ]
        gone = sum(
            minutes for future, minutes in zip(futures, amounts, strict=True) if future.result()
        )
        assert self.minutes(who) == before - gone
        assert gone == 0 or gone <= before

    def freeze(self, who: int, frozen: bool) -> None:
        wallet = f"volunteer:{list(PEOPLE)[who % 3]}"
        store, at = self.service.store, self.service.clock()
        if frozen:
            store.transaction(
                lambda session: store.wallets.freeze(
                    wallet, by="x", at=at, reason="核查", session=session
                )
            )
        else:
            store.transaction(lambda session: store.wallets.unfreeze(wallet, session))

    def set_rules(self, **values: Any) -> None:
        """Change an organisation's rules, also for past days."""
        row = {"_id": new_id(), "organisation_id": EAST, "path": f"/{EAST}/", "values": values}
        more = {"from": "2026-05-01", "by": "x", "at": self.service.clock()}
        self.service.store.rules.add({**row, **more})

    def minutes(self, who: int) -> int:
        return int(self.service.store.wallets.find(f"volunteer:{list(PEOPLE)[who % 3]}")["minutes"])

    def state(self) -> dict[str, list[Document]]:
        """Return all documents of both ledgers."""
        names = ("journals", "accounts", "currency_journals", "purses")
        return {name: list(self.service.database[name].find().sort("_id", 1)) for name in names}


@contextmanager
def collect_refusals() -> Iterator[list[Conflict]]:
    """Collect a Conflict instead of raising it."""
    refused: list[Conflict] = []
    try:
        yield refused
    except Conflict as refusal:
        refused.append(refusal)
