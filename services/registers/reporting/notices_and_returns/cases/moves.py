"""Hand the answer of an organisation that has moved to the one that now lies above it.

If a village moves from town A to town B, then B collects its answer, unless A has already answered
for it.

A return's ``collects`` has the ids of returns, whereas an answer's ``covers`` has the ids of
organisations. Raising ``revision`` outdates the return's answer, and ``is_awaited`` puts it back on
the recipient's to-do list.
"""

from functools import partial

from pymongo.client_session import ClientSession

from services.registers.context import Context
from services.registers.reporting.notices_and_returns.cases.writes import Writes
from services.registers.reporting.notices_and_returns.domain.records import Return
from services.registers.reporting.notices_and_returns.domain.sums import current_answer


def reassign_collectors(context: Context) -> None:
    """Follow moves in this year's returns. Earlier years keep their tree. Idempotent."""
    for key in context.store.returns.asking_for_figures(f"{context.today.year}-01-01"):
        context.store.transaction(partial(_reassign, key, context))


def _reassign(original_id: str, context: Context, session: ClientSession) -> None:
    """Correct the collectors among the returns of one notice and of its passed-on copies."""
    writes = Writes(context, session)
    related = context.store.returns.of_original(original_id, session)
    returns = {record["organisation_id"]: record for record in related}
    collectors = [record for record in related if record["collects"]]
    covers = _covered_ids_by_answerer(returns)
    for key, organisation in context.store.replicas.organisations(returns).items():
        # The ancestors that received the notice too, the nearest last. A path is like
        # "/county/town/village/", so [:-2] drops the organisation itself.
        above = [
            ancestor for ancestor in organisation["path"].split("/")[:-2] if ancestor in returns
        ]
        is_answered_elsewhere = any(
            key in ids for answerer, ids in covers.items() if answerer not in above
        )
        if not above or organisation["status"] != "active" or is_answered_elsewhere:
            continue
        record = returns[key]
        parent = returns[above[-1]]
        former_collectors = [
            row
            for row in collectors
            if record["_id"] in row["collects"] and row["organisation_id"] not in above
        ]
        for collector in former_collectors:
            _toggle_collected(writes, collector, record)  # removes the return
        # The new parent has answered without this organisation. A parent that has not answered
        # takes the return over only if another office was collecting it.
        is_left_out = parent["status"] == "answered" and key not in covers.get(above[-1], ())
        if (former_collectors or is_left_out) and record["_id"] not in parent["collects"]:
            _toggle_collected(writes, parent, record)  # adds the return
    # Adjust the values in the statistics to the new tree. The answers themselves stay as sent.
    writes.restate_totals(original_id)


def _covered_ids_by_answerer(returns: dict[str, Return]) -> dict[str, set[str]]:
    """Map each organisation to the others that its current answer is for, if there are any."""
    return {
        key: set(answer["covers"])
        for key, record in returns.items()
        if (answer := current_answer(record)) and answer["covers"]
    }


def _toggle_collected(writes: Writes, collector: Return, record: Return) -> None:
    """Add or remove a collected return. If that has an answer, the collector must answer again."""
    collector["collects"] = sorted({*collector["collects"]} ^ {record["_id"]})
    if record["status"] == "answered":
        collector["revision"] += 1
        writes.set_values([collector], revision=collector["revision"], is_awaited=True)
    writes.set_values([collector], collects=collector["collects"])
