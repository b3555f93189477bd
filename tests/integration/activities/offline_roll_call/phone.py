"""A simulated phone for offline roll call, and helpers to read its sync results."""

from datetime import timedelta
from typing import Any

from services.activities.core.attendance.domain.roll_call import Outcome
from services.activities.on_site.offline_roll_call.domain.taps import Tap
from services.activities.on_site.offline_roll_call.operations.download import prepare_roster
from services.activities.on_site.offline_roll_call.operations.sync import (
    Batch,
    SyncResult,
    sync_taps,
)
from shared.security.auth import Grant, Identity
from tests.integration.activities.samples import COUNTY, PATHS
from tests.integration.activities.scenario import OTHER_ORGANISER, ShiftScenario

ORGANISER_IDENTITY = Identity(OTHER_ORGANISER, "KH0B", (Grant("organiser", PATHS[COUNTY]),))


class Phone:
    """An organiser's phone that downloads the roster, queues taps and syncs them."""

    def __init__(
        self,
        scenario: ShiftScenario,
        by: Identity = ORGANISER_IDENTITY,
        *,
        clock_offset: timedelta = timedelta(),
    ) -> None:
        self.scenario, self.by, self.clock_offset = scenario, by, clock_offset
        self.roster = prepare_roster(scenario.shift_id, by, context=scenario.service.context)
        self.prepared_at = self.now
        self.taps: list[Tap] = []

    @property
    def now(self) -> Any:
        return self.scenario.service.clock.now + self.clock_offset

    def tap(self, action: str, person: int | None = 0, **overrides: Any) -> None:
        name = {} if person is None else {"sign_up_id": self.scenario.sign_up_ids[person]}
        tap_id = f"{len(self.taps):024x}"
        self.taps.append(Tap(tap_id, action, self.now, **name | overrides))

    def send(self, *taps: Tap) -> SyncResult:
        batch = Batch(
            self.scenario.shift_id,
            self.roster["prepared"],
            self.prepared_at,
            self.now,
            taps or self.taps,
            self.by,
        )
        return sync_taps(batch, context=self.scenario.service.context)


def outcomes(synced: SyncResult) -> list[str]:
    return [_outcome_name(result.outcome) for result in synced.results]


def _outcome_name(outcome: Outcome) -> str:
    return type(outcome.refusal).__name__ if outcome.refusal else outcome.status
