"""Hand the answer of an organisation that has moved to the one that now lies above it."""

from functools import partial

from pymongo.client_session import ClientSession

from services.registers.context import Context
from services.registers.notices_and_returns.cases.writes import Writes
from services.registers.notices_and_returns.domain.records import Return
from services.registers.notices_and_returns.domain.sums import current_answer


def reassign_collectors(context: Context) -> None:
    """Follow moves in this year's returns. Earlier years keep their tree. Idempotent."""
    for key in context.store.returns.asking_for_figures(f"{context.today.year}-01-01"):
        context.store.transaction(partial(_reassign, key, context))


def _reassign(original_id: str, context: Context, session: ClientSession) -> None:
    writes = Writes(context, session)
    found = context.store.returns.of_original(original_id, session)
    returns = {record["organisation_id"]: record for record in found}
    collectors = [record for record in found if record["collects"]]
    covers = {
        key: {*answer["covers"]}
        for key, record in returns.items()
        if (answer := current_answer(record)) and answer["covers"]
    }
    for key, organisation in context.store.copies.organisations(returns).items():
        above = [part for part in organisation["path"].split("/")[:-2] if part in returns]
        is_sent_elsewhere = any(key in ids for holder, ids in covers.items() if holder not in above)
        if not above or organisation["status"] != "active" or is_sent_elsewhere:
            continue
        record = returns[key]
        parent = returns[above[-1]]
        former = [
            row
            for row in collectors
            if record["_id"] in row["collects"] and row["organisation_id"] not in above
        ]
        is_left_out = parent["status"] == "answered" and key not in covers.get(above[-1], ())
        if former or is_left_out:
            for row in former:
                _toggle_collected(writes, row, record)
            if record["_id"] not in parent["collects"]:
                _toggle_collected(writes, parent, record)
    writes.restate_totals(original_id)


def _toggle_collected(writes: Writes, collector: Return, record: Return) -> None:
    """Add or remove a collected return. If that has an answer, the collector must answer again."""
    collector["collects"] = sorted({*collector["collects"]} ^ {record["_id"]})
    if record["status"] == "answered":
        collector["revision"] += 1
        writes.set_values([collector], revision=collector["revision"], is_awaited=True)
    writes.set_values([collector], collects=collector["collects"])
