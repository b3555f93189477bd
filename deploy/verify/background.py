"""One attempt at the automatic data check, while the services run. ``watch`` runs this module.

It checks what has changed since the checkpoint, or everything if there is none. An event that is
still being processed looks like a fault, so a finding counts only if a second reading repeats it.

The first attempt fixes the ``target``, which is the next checkpoint. Later attempts skip the checks
that have passed since then.
"""

import os
import time
from collections.abc import Callable
from dataclasses import replace

from deploy.local.discovery import get_mongo_uri
from deploy.verify import bus, status
from deploy.verify.changes import find_scope, take_checkpoint
from deploy.verify.findings import MAX_FINDINGS
from deploy.verify.readers import Databases, oldest_message, open_databases
from deploy.verify.verifier import Evidence, list_checks
from shared.health.store import SERVICE
from shared.observability import logs
from shared.time.clock import Clock, system_clock

_PAUSE_SECONDS = 30
_WATCHED_EVERY_MINUTE = (bus.check_outboxes, bus.check_queues, bus.check_dead_letters)


def run_attempt(databases: Databases, clock: Clock, pause: Callable[[], None]) -> bool:
    """Run the checks that have not passed yet, and move the checkpoint once all have."""
    database = databases.of(SERVICE)
    now = clock()
    state = status.register(database, now)
    checkpoint = status.decode(state.get("checkpoint"))
    if (target := status.decode(state.get("target"))) is None:
        target = take_checkpoint(databases, now, checkpoint)
        status.record_target(database, target)
    since = oldest_message(databases.notifications) if state.get("is_restored") else None
    scoped = replace(databases, scope=find_scope(databases, checkpoint, now))
    failed = set[str]()
    has_passed = True
    # The broker's URI can be empty, because the checks that need it are skipped.
    for invariant, checks in list_checks(scoped, "", Evidence(since=since)).items():
        for check in checks:
            name = f"{check.func.__module__}.{check.func.__name__}"
            if name in state.get("passed", ()) or check.func in _WATCHED_EVERY_MINUTE:
                continue
            first_findings = check()
            second_findings = []
            if first_findings:
                pause()
                second_findings = check()
            if not second_findings:
                status.record_passed(database, name)
                continue
            has_passed = False
            if set(first_findings[:MAX_FINDINGS]) & set(second_findings):
                failed.add(invariant)
                status.record_failed(database, sorted(failed))
    if has_passed:
        status.record_success(database, target, clock())
    elif not failed:
        status.record_failed(database, [])
    return has_passed


def main() -> None:
    logs.configure("verify")
    os.nice(10)
    databases = open_databases(get_mongo_uri())
    has_passed = run_attempt(databases, system_clock, lambda: time.sleep(_PAUSE_SECONDS))
    logs.logger().info("data check ended", has_passed=has_passed)


if __name__ == "__main__":
    main()
