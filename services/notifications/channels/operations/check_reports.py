"""Ask the SMS provider whether alerts arrived, and publish the results to their desks.

The provider repeats a report as often as it is asked, and a result is stored in one transaction
with its event. A restart therefore loses none and publishes none twice.
"""

import time
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from datetime import datetime
from functools import partial
from threading import Lock

from services.notifications.channels.domain.channels import SMS
from services.notifications.channels.domain.deliveries import still_open
from services.notifications.channels.domain.sms_reports import (
    FIRST_INTERVAL,
    LATE_INTERVAL,
    ReportResult,
    Submission,
    find_report,
    is_abandoned,
    state_without_report,
)
from services.notifications.channels.senders import Refused, ReportSource, ServerDown
from services.notifications.channels.senders.factory import create_report_source
from services.notifications.channels.store.alerts import AlertsChange
from services.notifications.context import Context
from services.notifications.settings import Sms
from shared.observability.logs import logger
from shared.security.keyring import KeyMissing
from shared.storage import restore_hold
from shared.storage.clock_guard import is_trusted

_BATCH_SIZE = 100
_MAX_THREADS = 10
# Tencent Cloud allows 20 requests a second. The rest is for requests that are delayed on the way.
_SECONDS_BETWEEN_REQUESTS = 1 / 16


@dataclass
class ReportChecker:
    """The worker's job. It has its own connection, so that it never delays an alert."""

    context: Context
    _config: Sms | None = None
    _source: ReportSource | None = None
    _turn: Lock = field(default_factory=Lock)
    _last_request_at: float = 0.0  # by time.monotonic

    def check_due(self) -> None:
        due = self.context.store.sms_reports.list_due(self.context.clock(), _BATCH_SIZE)
        # A restored backup contacts nobody until it is confirmed as the live installation.
        if due and not restore_hold.is_held(self.context.store.database):
            self._load_settings()
            with ThreadPoolExecutor(_MAX_THREADS) as threads:
                list(threads.map(self._check, due))

    def _load_settings(self) -> None:
        try:
            config = self.context.store.sending.get_config(SMS)
        except KeyMissing:
            config = None
        if not isinstance(config, Sms):
            self._config = self._source = None
        elif config != self._config:
            self._config = config
            self._source = create_report_source(config)

    def _wait_for_turn(self) -> None:
        """Space out the requests of all threads, which would otherwise leave in bursts."""
        with self._turn:
            time.sleep(max(0, self._last_request_at + _SECONDS_BETWEEN_REQUESTS - time.monotonic()))
            self._last_request_at = time.monotonic()

    def _check(self, submission: Submission) -> None:
        now = self.context.clock()
        report = None
        detail = None
        is_refused = self._source is None
        try:
            if self._source:
                self._wait_for_turn()
                reports = self._source.pull_reports(submission.to, min(submission.at, now))
                report = find_report(submission, reports)
        except (Refused, ServerDown) as error:
            detail = str(error)
            is_refused = isinstance(error, Refused)
            logger().warning("sms_report_not_read", delivery=submission.delivery_id, reason=detail)
        if report:
            result: ReportResult = "delivered" if report.is_delivered else "failed"
            self._publish(submission, result, report.description, None)
            return
        store = self.context.store
        state = state_without_report(submission, now, is_refused=is_refused)
        due_at: datetime | None = now + (FIRST_INTERVAL if state == "awaited" else LATE_INTERVAL)
        # Stop asking after a day, unless the server's clock is in doubt.
        if is_abandoned(submission, now) and is_trusted(store.database, now):
            due_at = None
        if state == "overdue" and state != submission.state:
            self._publish(submission, state, detail, due_at)
        else:
            store.sms_reports.save(submission, state, detail, due_at)

    def _publish(
        self, submission: Submission, result: ReportResult, detail: str | None, due: datetime | None
    ) -> None:
        store = self.context.store
        save = partial(store.sms_reports.save, submission, result, detail, due)

        def record(change: AlertsChange) -> None:
            if save(change.session):
                for alert in still_open(change.alerts, submission.alerts):
                    change.record_report(alert, result, self.context.clock())

        store.alerts.update(submission.volunteer_id, record)
        if result != "delivered":
            logger().warning(
                "alert_not_delivered", delivery=submission.delivery_id, report=result, reason=detail
            )
