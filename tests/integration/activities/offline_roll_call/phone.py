"""An organiser's phone, and reading what came of its taps."""

from datetime import timedelta
from typing import Any

from services.activities.attendance.domain.roll_call import Outcome
from services.activities.offline_roll_call.domain.taps import Tap
from services.activities.offline_roll_call.operations.download import prepare_roster
from services.activities.offline_roll_call.operations.sync import Batch, SyncResult, sync_taps
from shared.security.auth import Grant, Identity
from tests.integration.activities.samples import COUNTY, PATHS
from tests.integration.activities.scenario import CHIEF, Site

BOSS = Identity(CHIEF, "KH0B", (Grant("organiser", PATHS[COUNTY]),))


class Phone:
    """An organiser's phone: it takes the roster along, keeps taps, and sends them."""

    def __init__(self, site: Site, by: Identity = BOSS, *, wrong: timedelta = timedelta()) -> None:
        self.site, self.by, self.wrong = site, by, wrong
        self.roster = prepare_roster(site.shift_id, by, context=site.office.context)
        self.prepared_at = self.now
        self.taps: list[Tap] = []

    @property
    def now(self) -> Any:
        return self.site.office.clock.now + self.wrong

    def tap(self, action: str, person: int | None = 0, **more: Any) -> None:
        name = {} if person is None else {"sign_up_id": self.site.sign_up_ids[person]}
        tap_id = f"{len(self.taps):024x}"
        self.taps.append(Tap(tap_id, action, self.now, **name | more))

    def send(self, *taps: Tap) -> SyncResult:
        batch = Batch(
            self.site.shift_id,
            self.roster["prepared"],
            self.prepared_at,
            self.now,
            taps or self.taps,
            self.by,
        )
        return sync_taps(batch, context=self.site.office.context)


def words(synced: SyncResult) -> list[str]:
    return [word(one.outcome) for one in synced.results]


def word(outcome: Outcome) -> str:
    return type(outcome.refusal).__name__ if outcome.refusal else outcome.status
