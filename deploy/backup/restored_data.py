"""Prepare a restore's loaded data and the broker, before any service may start."""

import os
from collections.abc import Mapping

from deploy.backup.contents import Manifest
from deploy.backup.later_backup import LaterBackups, store_later_endings
from deploy.backup.restored_access import end_restored_access
from deploy.backup.restored_readers import notify_readers
from deploy.backup.restored_senders import build_notice, hold_messages, notify_endpoints
from deploy.backup.snapshot import Client
from deploy.declare import delete_queues
from deploy.verify import status as data_check
from services.registers.workspace.later_endings import store as case_endings
from services.volunteers.membership.later_endings import store as later_endings
from shared.contracts.catalogue import SERVICES
from shared.health.store import SERVICE
from shared.storage.mongo import Db
from shared.time.clock import read_time_of, system_clock


def prepare_restored_data(
    client: Client, amqp_uri: str, manifest: Manifest, later: LaterBackups | None
) -> list[str]:
    """End access, hold messages and tell other programs. Return the lines for the operator."""
    options = client.codec_options.with_options(tz_aware=True)
    databases = {name: client.get_database(f"kindhours_{name}", options) for name in SERVICES}
    lines = [_repeat_later_endings(databases, manifest, later)] if later else []
    now = system_clock()
    notice = build_notice(manifest.at, now)
    hold_messages(client, notice["data"]["restore_id"], manifest.at)
    data_check.record_restore(databases[SERVICE], now)  # requests the full check
    # The services date their tokens by this clock. A later cut-off would end new sessions too.
    services_now = read_time_of(os.environ.get("KINDHOURS_CLOCK_FILE") or None)
    lines += end_restored_access(databases, services_now)
    notify_endpoints(client, notice, now)
    delete_queues(amqp_uri)
    notify_readers(amqp_uri, notice)
    return lines


def _repeat_later_endings(
    databases: Mapping[str, Db], manifest: Manifest, later: LaterBackups
) -> str:
    volunteers = databases["volunteers"]
    registers = databases["registers"]
    newest = store_later_endings(volunteers, registers, manifest.at, later)
    if newest is None:
        return (
            "No later backup here continues this data, so passwords, roles and accounts are as of "
            f"{manifest.at:%Y-%m-%d %H:%M:%S} UTC."
        )
    return (
        "Accounts whose change of password, loss of a role or deletion is kept from the backup of "
        f"{newest.at:%Y-%m-%d %H:%M:%S} UTC: {later_endings.count_pending(volunteers)}. "
        f"Desk seats, pauses and confidential records that are restricted or held as in it: "
        f"{case_endings.count_pending(registers)}."
    )
