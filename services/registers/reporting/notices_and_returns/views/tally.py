"""The status and sums of a notice's returns, in a fixed number of queries.

If a town answers 25 and covers a village that answered 20, both get a line, but the total is 25.
Organisations below town level are not asked for confidential indicators.
"""

from collections import Counter, defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from decimal import Decimal

from pymongo.client_session import ClientSession

from services.registers.context import Context
from services.registers.core.figures.domain.indicators import Indicator
from services.registers.reporting.notices_and_returns.domain import status
from services.registers.reporting.notices_and_returns.domain.asks import asked_of
from services.registers.reporting.notices_and_returns.domain.records import (
    Answer,
    Asks,
    Notice,
    Return,
    Row,
)
from services.registers.reporting.notices_and_returns.domain.shares import Figures, Shares
from services.registers.reporting.notices_and_returns.domain.sums import (
    covering_ids,
    current_answer,
    rates_above_100,
    sum_columns,
    sum_figures,
    with_ratios,
)
from services.registers.reporting.notices_and_returns.views.organisations import (
    coordinators_of,
    names_of,
)
from shared.replicas.records import OrganisationReplica


@dataclass(frozen=True, slots=True)
class Standing:
    """A return with its organisation, its state and the organisation whose answer includes it."""

    record: Return
    organisation: OrganisationReplica
    state: status.State
    included_in: OrganisationReplica | None

    @property
    def is_missing(self) -> bool:
        return self.state in status.MISSING

    @property
    def answer(self) -> Answer | None:
        return current_answer(self.record)


@dataclass(frozen=True, slots=True)
class Line:
    """A recipient's row. ``figures`` has the indicators that are asked of it."""

    standing: Standing
    has_coordinator: bool
    # The name of the first person who read the notice, or "".
    reader: str
    figures: dict[str, Decimal | None]
    rates_above_100: list[Indicator]
    counted_elsewhere: Figures
    """The part that the totals omit, because a village's new town has answered for it too."""
    successor: OrganisationReplica | None


@dataclass(frozen=True, slots=True)
class Tally:
    """All recipients in tree order, and the sums of the answers that no other one includes."""

    indicators: list[Indicator]
    lines: list[Line]
    totals: dict[str, Decimal | None]
    rows: list[Row]
    column_totals: list[Decimal | None]

    @property
    def missing(self) -> int:
        return sum(line.standing.is_missing for line in self.lines)

    @property
    def read(self) -> int:
        """Count those who opened the notice or answered it, if only by phone."""
        records = (line.standing.record for line in self.lines)
        return sum(bool(record["readers"] or record["answer"]) for record in records)

    @property
    def answered(self) -> int:
        return sum(line.standing.state == "answered" for line in self.lines)


def indicators_of(asks: Asks, context: Context) -> list[Indicator]:
    return [*context.store.indicators.get_many(asks["indicators"]).values()]


def standings_of(returns: Sequence[Return], context: Context) -> list[Standing]:
    """Return the standings of returns that are added up together, in tree order."""
    ids = {record["organisation_id"] for record in returns}
    return _standings(returns, context.store.replicas.organisations(ids))


def standings_by_notice(notice_ids: Iterable[str], context: Context) -> dict[str, list[Standing]]:
    """Return the standings of several notices. Their answers lack the figures and rows."""
    returns = context.store.returns.states_of(notice_ids)
    groups = defaultdict(list)
    organisations = context.store.replicas.organisations(
        {row["organisation_id"] for row in returns}
    )
    for record in returns:
        groups[record["notice_id"]].append(record)
    return {key: _standings(group, organisations) for key, group in groups.items()}


def standings_of_own(records: Sequence[Return], context: Context) -> list[Standing]:
    """Return the standings of returns of different notices, in the given order."""
    notice_ids = {record["notice_id"] for record in records}
    ids = {record["organisation_id"] for record in records}
    # A state depends on whether another answer covers the organisation. Load those answers, judge
    # each return together with the ones to its notice, and keep only its own standing.
    covering = context.store.returns.covering(notice_ids, ids) if records else []
    ids |= {row["organisation_id"] for row in covering}
    organisations = context.store.replicas.organisations(ids)
    return [
        standing
        for record in records
        for others in [[row for row in covering if row["notice_id"] == record["notice_id"]]]
        for standing in _standings([record, *others], organisations)
        if standing.record is record
    ]


def _standings(
    returns: Sequence[Return], organisations: dict[str, OrganisationReplica]
) -> list[Standing]:
    covering = covering_ids(returns)
    standings = []
    for record in returns:
        organisation = organisations[record["organisation_id"]]
        holder = organisations.get(covering.get(organisation["_id"], ""))
        state = status.state_of(record, organisation, is_covered=holder is not None)
        standings.append(Standing(record, organisation, state, holder))
    return sorted(standings, key=lambda standing: _tree_order(standing, organisations))


def _tree_order(
    standing: Standing, organisations: dict[str, OrganisationReplica]
) -> list[tuple[str, str]]:
    """Order by the official codes of the listed organisations, and otherwise as they were added."""
    ids = standing.organisation["path"].strip("/").split("/")
    # "~" sorts after digits and letters, so organisations without a code come last.
    return [(organisations.get(key, {}).get("code") or "~", key) for key in ids]


def tally_notice(notice: Notice, context: Context) -> Tally:
    return _tally(context.store.returns.of_notice(notice["_id"]), notice["asks"], context)


def tally_collected(
    record: Return, asks: Asks, context: Context, session: ClientSession | None = None
) -> Tally:
    """Add up the answers that a recipient has collected from below."""
    return _tally(context.store.returns.with_ids(record["collects"], session), asks, context)


def _repeated_shares(
    standings: Sequence[Standing], context: Context
) -> dict[str, dict[str, Figures]]:
    """Return, by recipient, the shares that count in another's answer, where they now belong.

    The result is {recipient id: {moved organisation's id: its figures}}.
    """
    answers = {
        row.organisation["_id"]: row.answer
        for row in standings
        if row.answer and not row.included_in
    }
    counts = Counter(key for answer in answers.values() for key in answer["covers"])
    if not (ids := [key for key, count in counts.items() if count > 1]):
        return {}
    shares = Shares(row.record for row in standings)
    repeated: dict[str, dict[str, Figures]] = defaultdict(dict)
    for key, unit in context.store.replicas.organisations(ids).items():
        holders = sorted(
            (f"/{holder}/" in unit["path"], answer["sent_at"], holder)
            for holder, answer in answers.items()
            if key in answer["covers"]
        )
        # The last holder keeps the share: the one now above the unit, or else the latest to answer.
        for *_, holder in holders[:-1]:
            repeated[holder][key] = shares.parts_of([holder]).get(key, {})
    return repeated


def _asked_figures(answer: Answer | None, asked: Sequence[Indicator]) -> dict[str, str]:
    """Return an answer's figures for the indicators that are asked of its organisation."""
    stored = answer["figures"] if answer else {}
    return {item.key: stored[item.key] for item in asked if item.key in stored}


def _counted_elsewhere(figures: dict[str, str], shares: Iterable[Figures]) -> Figures:
    """Sum the shares that another answer includes, each figure up to the value answered.

    >>> _counted_elsewhere({"trained": "10"}, [{"trained": Decimal(4)}, {"trained": Decimal(8)}])
    {'trained': Decimal('10')}
    """
    return {
        key: min(value, Decimal(figures[key]))
        for key, value in sum_figures(shares).items()
        if value and key in figures
    }


def _tally(returns: Sequence[Return], asks: Asks, context: Context) -> Tally:
    """Build a line for each recipient as it answered, and totals that count nothing twice."""
    standings = standings_of(returns, context)
    threshold = context.settings.privacy_threshold
    indicators = indicators_of(asks, context)
    staff = coordinators_of((standing.organisation for standing in standings), context)
    names = names_of((row["readers"][0]["by"] for row in returns if row["readers"]), context)
    lines = []
    counted = []
    rows = list[Row]()
    repeated = _repeated_shares(standings, context)
    successor_ids = {key for row in standings if (key := row.organisation.get("successor_id"))}
    successors = context.store.replicas.organisations(successor_ids) if successor_ids else {}
    for standing in standings:
        asked = asked_of(standing.organisation, indicators, threshold)
        answer = standing.answer
        figures = _asked_figures(answer, asked)
        # A village that has moved may be in the answers of both its old and its new town.
        shares = repeated.get(standing.organisation["_id"], {})
        elsewhere = _counted_elsewhere(figures, shares.values())
        if answer and not standing.included_in:
            counted.append({key: Decimal(figures[key]) - elsewhere.get(key, 0) for key in figures})
            rows += (row for row in answer["rows"] if row["organisation_id"] not in shares)
        readers = standing.record["readers"]
        reader = names.get(readers[0]["by"], "") if readers else ""
        values = with_ratios(sum_figures([figures]), asked)
        has_coordinator = bool(staff[standing.organisation["_id"]])
        rates = rates_above_100(figures, asked)
        successor = successors.get(standing.organisation.get("successor_id") or "")
        lines.append(Line(standing, has_coordinator, reader, values, rates, elsewhere, successor))
    keys = {key for line in lines for key in line.figures}
    shown = [indicator for indicator in indicators if indicator.key in keys]
    totals = with_ratios(sum_figures(counted), shown)
    return Tally(shown, lines, totals, rows, sum_columns(asks["columns"], rows))
