"""Tasks for committees whose term is ending, or whose organisation has merged or closed."""

from datetime import date

from services.registers.context import Context
from services.registers.records.committee.cases.records import TERMS, TERMS_URL
from services.registers.records.committee.domain import TERM_NOTICE, term_label
from shared.cases import CaseRepository
from shared.office.tasks import Task, TaskKind
from shared.pages import Bilingual, t
from shared.security.auth import Identity

TERM_ENDING = TaskKind("committee_term", Bilingual("换届", "Change of term"), TERMS_URL, "people")


def list_committee_tasks(by: Identity, *, context: Context) -> list[Task]:
    terms = CaseRepository(TERMS, context)
    offices = {row["_id"]: row for row in context.store.replicas.within(by.paths("coordinator"))}
    ended = [key for key, row in offices.items() if row["status"] != "active"]
    ending = {"ends": {"$lte": (context.today + TERM_NOTICE).isoformat()}}
    where = {"status": "open", "$or": [ending, {"organisation_id": {"$in": ended}}]}
    tasks = []
    for term in terms.iterate(where, by=by):
        key = term["_id"]
        name = offices[term["organisation_id"]]["name"]
        label = t(*term_label(term["ordinal"]))
        if term["organisation_id"] in ended:
            title = t(f"{name}已合并或停用，请结束其任期", f"End the committee's term: {name}")
            tasks.append(TERM_ENDING.task(key, title, label, href=f"{TERMS_URL}/{key}/end"))
        else:
            title = t(f"{name}任期届满，请准备换届", f"Prepare the change of term: {name}")
            href = f"{TERMS_URL}/{key}/handover"
            due = date.fromisoformat(term["ends"])
            tasks.append(TERM_ENDING.task(key, title, label, href=href, due=due))
    return TERM_ENDING.shorten(tasks)
