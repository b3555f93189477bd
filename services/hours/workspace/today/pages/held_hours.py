"""The tasks for hours that wait until a person is confirmed or has an ID number.

Only To review lists them. On Today, the volunteers service asks to confirm the same people.
"""

from collections import Counter
from collections.abc import Iterator

from services.hours.context import Context
from services.hours.core.held_hours.operations import explain_held_rows
from services.hours.core.held_hours.pages import RELEASE_URLS
from services.hours.workspace.today.pages import kinds
from shared.office.listed_people import HOLD_LABELS
from shared.office.tasks import Action, Task
from shared.pages import t
from shared.pages.words import minutes
from shared.people.namesakes import Namesakes
from shared.replicas.identity_rule import HoldReason
from shared.security.auth import Identity


def list_held_hours(by: Identity, context: Context) -> Iterator[Task]:
    """Yield a task for each such person who served in the caller's organisations."""
    replicas = context.store.replicas
    host_ids = [row["_id"] for row in replicas.within(by.paths("organiser"))]
    rows = context.store.held_attendances.list_awaiting_identity(host_ids)
    if not rows:
        return
    totals: Counter[tuple[str, HoldReason]] = Counter()
    for row, reason in zip(rows, explain_held_rows(rows, context), strict=True):
        if reason:
            totals[row["volunteer_id"], reason] += row["minutes"]
    people = replicas.people({volunteer_id for volunteer_id, _ in totals})
    namesakes = Namesakes(people.values())
    for (volunteer_id, reason), total in totals.items():
        person = people.get(volunteer_id)
        name = namesakes.label(person) if person else t("（未知）", "(unknown)")
        can_release = person and by.reaches("coordinator", person["organisation_path"])
        href = RELEASE_URLS[reason] if can_release else ""
        yield kinds.HELD_HOURS.task(
            volunteer_id,
            t(f"{name}有{minutes(total)}暂未计入", f"{name} has {minutes(total)} on hold"),
            str(HOLD_LABELS[reason]),
            href=href,
            actions=[Action(t("去办理", "Resolve"), href)] if href else (),
        )
