"""The task of deciding an attendance for which only its own volunteer vouches."""

from collections.abc import Iterator
from datetime import datetime

from services.hours.context import Context
from services.hours.workspace.today.pages import kinds
from shared.office.tasks import Task
from shared.pages import t
from shared.pages.words import day, minutes
from shared.replicas.conditions import kept_profile
from shared.security.auth import Identity

CORRECTION_URL = "/organise/attendances"


def build_own_witness_tasks(by: Identity, context: Context) -> Iterator[Task]:
    """Yield a task for each such attendance in the caller's organisations, except her own."""
    replicas = context.store.replicas
    host_ids = [row["_id"] for row in replicas.within(by.paths("organiser"))]
    for row in context.store.held_attendances.list_own_witness(host_ids):
        person = kept_profile(replicas, row["volunteer_id"])
        if person["_id"] == by.volunteer_id:
            continue
        attendance = row["event"]["data"]
        name = person.get("name") or t("（未知）", "(unknown)")
        yield kinds.OWN_WITNESS.task(
            row["_id"],
            t(f"{name}的考勤只有本人证明，请核实", f"Only {name} vouches for her attendance"),
            attendance["activity_title"],
            day(datetime.fromisoformat(attendance["check_in_at"])),
            t("%s暂未计入", "%s on hold") % minutes(row["minutes"]),
            href=f"{CORRECTION_URL}/{row['_id']}",
        )
