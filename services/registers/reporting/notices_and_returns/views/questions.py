"""The figures that a recipient is asked for, with what is already known about each.

The recipient enters only its own part. For example, a town's records give 25, of which 20 are in
villages whose answers it has collected. The form suggests 5. ``mergers`` works out how merged
organisations change that.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from decimal import Decimal
from typing import Literal

from services.registers.context import Context
from services.registers.core.figures.domain.indicators import Indicator, sum_of
from services.registers.core.figures.domain.readings import Reading
from services.registers.core.figures.views.indicators import read_indicators
from services.registers.reporting.notices_and_returns.domain.asks import asked_of, period_asked
from services.registers.reporting.notices_and_returns.domain.records import Asks, Return
from services.registers.reporting.notices_and_returns.domain.sums import Cells, adjust_rows
from services.registers.reporting.notices_and_returns.views.mergers import MergedUnit, OwnPart
from services.registers.reporting.notices_and_returns.views.tally import Tally, indicators_of
from shared.replicas.records import OrganisationReplica
from shared.security.auth import Identity

Source = Literal["records", "entries", "answer"]
"""The records alone, the records with figures entered earlier, or this return's last answer."""


@dataclass(frozen=True, slots=True)
class AskedIndicator:
    """An indicator to enter. Except ``collected``, the values are for the recipient's own part."""

    indicator: Indicator
    collected: Decimal | None
    counted: Decimal | None
    suggested: Decimal | None
    source: Source | None
    merged: dict[str, Decimal]
    """The amounts in ``suggested`` for merged units, by id. Negative for one that has left."""


def list_questions(
    record: Return, asks: Asks, collected: Tally, part: OwnPart, by: Identity, context: Context
) -> list[AskedIndicator]:
    organisation = context.store.replicas.known_organisation(record["organisation_id"])
    asked = asked_of(organisation, indicators_of(asks, context), context.settings.privacy_threshold)
    entered = [indicator for indicator in asked if indicator.kind != "ratio"]
    if not entered:
        return []
    standings = (line.standing for line in collected.lines)
    added = [row.organisation for row in standings if row.answer and not row.included_in]
    organisations = {
        row["_id"]: row
        for row in (organisation, *added, *(unit.organisation for unit in part.units))
    }
    period = period_asked(asks)
    threshold = context.settings.privacy_threshold
    readings = read_indicators(entered, [*organisations.values()], period, by, context)
    parents = _nearest_above(organisations, int(period.last[:4]), context)
    questions = []
    for indicator in entered:
        # A village's confidential figure is never set apart, where it would show.
        hidden = {
            key for key, row in organisations.items() if not asked_of(row, [indicator], threshold)
        }
        values = {
            key: Reading() if key in hidden else readings[key][indicator.key]
            for key in organisations
        }
        units = [unit for unit in part.units if unit.organisation["_id"] not in hidden]
        figures = _Figures(indicator, organisation["_id"], values, parents, units)
        questions.append(figures.question(record, part, collected.totals.get(indicator.key)))
    return questions


def suggest_rows(asks: Asks, part: OwnPart) -> Cells:
    """Return the table's last own rows, with those of the units that have merged in since."""
    joined, left = (
        [cells for unit in part.units if unit.change == change for cells in unit.rows]
        for change in (1, -1)
    )
    return adjust_rows(asks, part.previous["own_rows"] if part.previous else [], joined, left)


def _nearest_above(
    organisations: Mapping[str, OrganisationReplica], year: int, context: Context
) -> dict[str, str]:
    """Map each of these organisations to the nearest of them above it in that year's tree."""
    replicas = context.store.replicas
    paths = {key: row["path"] for key, row in organisations.items()}
    if len(paths) > 1 and replicas.moves_since(year):
        paths |= {row["_id"]: row["year_path"] for row in replicas.within_year(["/"], year)}
    # The ancestors come from the root down, so the nearest one overwrites the others.
    return {
        key: above
        for key in organisations
        for above in paths[key].split("/")[:-2]
        if above in organisations
    }


def _not_negative(value: Decimal | None) -> Decimal | None:
    return None if value is None else max(value, Decimal(0))


@dataclass(frozen=True, slots=True)
class _Figures:
    """One indicator's readings for a recipient, its collected answers and its merged units."""

    indicator: Indicator
    home_id: str
    readings: Mapping[str, Reading]
    parents: Mapping[str, str]
    units: Sequence[MergedUnit]

    def question(self, record: Return, part: OwnPart, collected: Decimal | None) -> AskedIndicator:
        """Suggest a value for the own part that includes everything the answer will replace.

        The suggestion is a base value plus the shares of merged units (see ``mergers``). The base
        is counted from the records, unless the recipient has sent or entered another value.
        """
        merged_shares = self._shares(1)
        own_units = [unit for unit in self.units if unit.is_own]
        base = self._counted([unit for unit in own_units if not unit.change])
        source: Source | None = None if base is None else "records"
        sent = self._value_to_repeat(part, has_count=base is not None)
        if sent is not None:
            base = sent
            source = "answer"
            merged_shares |= self._shares(-1)  # the sent value includes the units that have left
        elif self.indicator.kind == "stock" and not any(unit.share for unit in own_units):
            merged_shares = {}  # an earlier stock says nothing about today's
        elif not record["answer"]:
            # A first answer replaces the figures entered for the period, so it starts from them.
            own = self._alone(self.home_id)
            if own.value not in (None, base) and (merged_shares or _not_negative(own.value)):
                base = own.value
                source = "entries" if own.has_entries else "records"
        suggested = _not_negative(sum_of([base, *merged_shares.values()]))
        counted = self._counted(own_units)
        if merged_shares and source != "answer" and suggested != counted:
            source = "entries"
        return AskedIndicator(self.indicator, collected, counted, suggested, source, merged_shares)

    def _value_to_repeat(self, part: OwnPart, *, has_count: bool) -> Decimal | None:
        """Return the value last sent, unless it was just a count that can now be made afresh."""
        if not part.previous:
            return None
        sent = part.previous["own_figures"].get(self.indicator.key)
        # Values are stored as text, so an answer of "0" passes this test.
        if not sent:
            return None
        if has_count and sent == part.previous["counted"].get(self.indicator.key):
            return None
        return Decimal(sent)

    def _alone(self, key: str) -> Reading:
        """Return an organisation's reading without those of the others below it."""
        whole = self.readings[key]
        below = [self.readings[other] for other, parent in self.parents.items() if parent == key]
        value = whole.value
        recorded = whole.recorded
        return whole._replace(
            value=None if value is None else value - sum(row.value or 0 for row in below),
            recorded=None
            if recorded is None
            else recorded - sum(row.recorded or 0 for row in below),
        )

    def _is_inside(self, key: str) -> bool:
        """Check whether the organisation counts for the recipient in the year asked about."""
        return key == self.home_id or (key in self.parents and self._is_inside(self.parents[key]))

    def _counted(self, units: Sequence[MergedUnit]) -> Decimal | None:
        # The count is stored with the answer, which the offices above can read.
        if self.indicator.confidential:
            return None
        ids = filter(self._is_inside, [self.home_id, *(unit.organisation["_id"] for unit in units)])
        return _not_negative(sum_of(self._alone(key).recorded for key in ids))

    def _shares(self, change: int) -> dict[str, Decimal]:
        """Return the signed figures of the units that joined or left: answers, or else readings.

        ``change`` is 1 for the units that joined, and -1 for those that left.
        """
        shares = {}
        for unit in (unit for unit in self.units if unit.change == change):
            key = unit.organisation["_id"]
            value = None
            is_below = f"/{self.home_id}/" in unit.organisation["path"]
            if unit.share is not None:
                value = unit.share.get(self.indicator.key)
            # The unit has not answered. Use its reading only if it was on the same side, inside or
            # outside, in the year asked about. Never use an outsider's confidential value.
            elif self._is_inside(key) == is_below and (is_below or not self.indicator.confidential):
                value = self._alone(key).value
            if value is not None:
                shares[key] = change * value
        return shares
