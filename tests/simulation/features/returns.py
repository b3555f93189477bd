"""Notices and returns. The sums shown must equal those of a model kept from the requests alone."""

from dataclasses import dataclass, field
from datetime import timedelta
from itertools import combinations

from tests.simulation.feature import Feature
from tests.simulation.features.field_values import today
from tests.simulation.features.organisations import merge_into
from tests.simulation.features.picking import organisations_where
from tests.simulation.violations import Violation

feature = Feature()
_INDICATOR = "job_posts"


@dataclass
class _Answer:
    total: int
    below: set[str]
    collected: int
    step: int


@dataclass
class _Model:
    """The current answers by return id, and the returns that each passing office adds up."""

    answers: dict[str, _Answer] = field(default_factory=dict)
    collects: dict[str, list[str]] = field(default_factory=dict)
    withdrawn: set[str] = field(default_factory=set)


def _counted(county, return_ids) -> list[_Answer]:
    """Return the answers that are inside no other. Of two that cover each other, one counts."""
    homes = {thing.id: thing.facts["organisation_id"] for thing in county.things("return")}
    answers = [pair for pair in county.notes(_Model).answers.items() if pair[0] in return_ids]
    answers.sort(key=lambda pair: (len(pair[1].below), pair[1].step))
    return [
        answer
        for rank, (key, answer) in enumerate(answers)
        if not any(
            homes[key] in other.below and (index > rank or homes[other_key] not in answer.below)
            for index, (other_key, other) in enumerate(answers)
        )
    ]


def _overlap(answers: list[_Answer]) -> bool:
    """Check whether a unit is in two answers. The model does not know its share of either."""
    return any(first.below & second.below for first, second in combinations(answers, 2))


def _below(county, organisation_id):
    """Return the organisations below one, as the registers service knows the tree now."""
    rows = county.db.registers["organisations"].find({"path": {"$regex": f"/{organisation_id}/."}})
    return {row["_id"] for row in rows}


def _answered_for(county, record):
    """Return the organisations in an answer. One that moved stays with its collector."""
    model, home = county.notes(_Model), record.facts["organisation_id"]
    homes = {
        row.id: row.facts["organisation_id"]
        for row in county.things("return")
        if row.facts["notices"][0] == record.facts["notices"][0]
    }

    def collected_by(key):
        answered = (row for row in model.collects.get(key, ()) if row in model.answers)
        return {unit for row in answered for unit in (homes[row], *model.answers[row].below)}

    below = _below(county, home)
    covered = {*below}
    for key, other in homes.items():
        if other != home and other not in below and home not in _below(county, other):
            covered -= collected_by(key)
    merged = county.db.registers["organisations"].distinct("_id", {"successor_id": home})
    merged = {unit for key in merged for unit in (key, *_below(county, key))}
    for key in (key for key in homes if homes[key] in merged and key in model.answers):
        covered |= model.answers[key].below
    return (covered | merged | collected_by(record.id)) - {home}


def _coordinator(county, turn, organisation_id):
    staff = county.staff("coordinator", organisation_id)
    return turn.pick("coordinator", staff if turn.chance("from above", 0.15) else staff[:1])


def _due(county, days):
    return (county.now + timedelta(days=days)).date().isoformat()


def _remember(county, notice, above=()):
    key = notice["notice_id"]
    county.add("office notice", key, organisation_id=notice["organisation_id"], above=above)
    for row in notice["returns"]:
        home = row["organisation_id"]
        county.add("return", row["return_id"], organisation_id=home, notices=(*above, key))


@feature.action(weight=2)
def send_notice(county, turn):
    parents = county.db.volunteers["organisations"].distinct("parent_id", {"status": "active"})
    sender = turn.pick("sender", organisations_where(county, {"_id": {"$in": parents}}))
    coordinator, year = _coordinator(county, turn, sender.id), today(county)[:4]
    audience = turn.pick("audience", ("children", "village", "chosen"))
    last = turn.pick("period", ("12-31", "06-30"))
    turn.say(f"{coordinator} asks {audience} of {sender} for figures up to {last}")
    body = {"title": f"通知{county.step_number}", "due": _due(county, 9), "audience": audience}
    body |= {"indicators": [_INDICATOR], "first": f"{year}-01-01", "last": f"{year}-{last}"}
    if audience == "chosen":
        body["organisation_ids"] = sorted(_below(county, sender.id))
    notice = county.call(coordinator, "POST office-notices", organisation_id=sender.id, **body)
    _remember(county, notice)


def _pick_return(county, turn):
    withdrawn = () if turn.chance("any return", 0.2) else county.notes(_Model).withdrawn
    record = turn.pick(
        "return", [row for row in county.things("return") if row.id not in withdrawn]
    )
    return record, _coordinator(county, turn, record.facts["organisation_id"])


@feature.action(weight=4)
def pass_on(county, turn):
    returns = county.things("return")
    record = turn.pick(
        "return", [row for row in returns if _below(county, row.facts["organisation_id"])]
    )
    coordinator = _coordinator(county, turn, record.facts["organisation_id"])
    turn.say(f"{coordinator} passes {record} on")
    body = {"audience": "children", "due": _due(county, 1)}
    notice = county.call(coordinator, f"POST returns/{record.id}/pass-on", **body)
    _remember(county, notice, record.facts["notices"])
    county.things("office notice")[-1].facts["return_id"] = record.id
    below, model = _below(county, record.facts["organisation_id"]), county.notes(_Model)
    model.collects[record.id] = [
        other.id
        for other in county.things("return")
        if other.facts["notices"][0] == record.facts["notices"][0]
        and other.facts["organisation_id"] in below
        and other.id not in model.withdrawn
    ]


@feature.action(weight=7)
def answer(county, turn):
    record, coordinator = _pick_return(county, turn)
    number = turn.pick("number", (0, 7, 1200))
    turn.say(f"{coordinator} answers {record} with {number}")
    _send_answer(county, coordinator, record, number)


def _send_answer(county, coordinator, record, number: int) -> None:
    below, model = _answered_for(county, record), county.notes(_Model)
    county.call(
        coordinator, f"POST returns/{record.id}/answer", figures={_INDICATOR: f"{number:,}"}
    )
    parts = _counted(county, model.collects.get(record.id, ()))
    collected = sum(part.total for part in parts)
    if _overlap(parts):
        collected = county.call(coordinator, f"GET returns/{record.id}")["questions"][0][
            "collected"
        ]
    model.answers[record.id] = _Answer(number + collected, below, collected, county.step_number)


@feature.action(weight=4)
def answer_as_prefilled(county, turn):
    """Send the form untouched. Resending it must lose nothing that merged units had reported."""
    (record, coordinator), model = _pick_return(county, turn), county.notes(_Model)
    turn.say(f"{coordinator} sends {record} as it is prefilled")
    county.bus.settle()
    questions = county.call(coordinator, f"GET returns/{record.id}")["questions"]
    notice_id, old = record.facts["notices"][-1], model.answers.get(record.id)
    before = _shown_sum(county, notice_id)
    _send_answer(county, coordinator, record, sum(int(row["suggested"] or 0) for row in questions))
    new = model.answers[record.id]
    if not old or old.collected != new.collected:
        return
    has_only_merged = all(
        county.current_organisation(key)["_id"] == record.facts["organisation_id"]
        for key in old.below ^ new.below
    )
    if has_only_merged and (after := _shown_sum(county, notice_id)) < before:
        kind = "resending a prefilled return lowers the sum"
        county.report(Violation("As intended", kind, f"{record}: from {before} to {after}."))


@feature.action(weight=0.7)
def merge_recipients(county, turn):
    """Merge two organisations that have answered one notice, which must keep its sum."""
    answered = [row for row in county.things("return") if row.id in county.notes(_Model).answers]
    first = turn.pick("return", answered)
    others = [row for row in answered if row.facts["notices"] == first.facts["notices"]]
    second = turn.pick("successor's", [row for row in others if row is not first])
    old, successor = (county.organisation(row.facts["organisation_id"]) for row in (first, second))
    merge_into(county, turn, old, successor)


def _shown_sum(county, notice_id: str):
    return county.call(county.administrator, f"GET office-notices/{notice_id}")["totals"][
        _INDICATOR
    ]


@feature.action()
def read(county, turn):
    record, coordinator = _pick_return(county, turn)
    turn.say(f"{coordinator} reads {record}")
    county.call(coordinator, f"POST returns/{record.id}/read")
    county.read_page(coordinator, f"/desk/returns/{record.id}")


@feature.action()
def send_back(county, turn):
    record = turn.pick("return", county.things("return"))
    coordinator = turn.pick("coordinator", county.staff("coordinator"))
    turn.say(f"{coordinator} sends {record} back")
    county.call(coordinator, f"POST returns/{record.id}/send-back", reason="请核对")
    del county.notes(_Model).answers[record.id]


def _pick_notice(county, turn):
    notice = turn.pick("notice", county.things("office notice"))
    return notice, _coordinator(county, turn, notice.facts["organisation_id"])


@feature.action()
def remind_or_extend(county, turn):
    notice, coordinator = _pick_notice(county, turn)
    step, body = ("extend", {"due": _due(county, 20)}) if turn.chance("extend") else ("remind", {})
    turn.say(f"{coordinator} chooses to {step} {notice}")
    county.call(coordinator, f"POST office-notices/{notice.id}/{step}", **body)


@feature.action(weight=0.5)
def withdraw(county, turn):
    (notice, coordinator), model = _pick_notice(county, turn), county.notes(_Model)
    turn.say(f"{coordinator} withdraws {notice}")
    county.call(coordinator, f"POST office-notices/{notice.id}/withdraw")
    model.collects.pop(notice.facts.get("return_id"), None)
    for record in county.things("return"):
        if notice.id in record.facts["notices"]:
            model.withdrawn.add(record.id)
            model.answers.pop(record.id, None)


@feature.check
def sums_match_the_model(county):
    for notice in county.things("office notice"):
        ids = [row.id for row in county.things("return") if row.facts["notices"][-1] == notice.id]
        tally = county.call(county.administrator, f"GET office-notices/{notice.id}")
        shown, answers = tally["totals"][_INDICATOR], _counted(county, ids)
        expected = sum(answer.total for answer in answers) if answers else None
        if _overlap(answers):
            expected -= sum(row["counted_elsewhere"].get(_INDICATOR, 0) for row in tally["returns"])
        if shown != expected:
            detail = f"{notice} shows {shown}, and its answers give {expected}."
            yield Violation("Exact", "a notice's sum differs from its answers", detail)
