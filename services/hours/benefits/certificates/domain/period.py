"""The date range that a certificate covers."""

from dataclasses import dataclass
from datetime import UTC, date, datetime, time, timedelta, tzinfo

from services.hours.benefits.certificates.domain.refusals import CertificatePeriodInvalid

MAX_YEARS = 10
_MAX_YEARS_WITH_IMPORTS = 70
_EARLIEST_DATE = date(2000, 1, 1)  # nothing is recorded before (ledger/domain/stints.py)
_SLACK = timedelta(days=2)


@dataclass(frozen=True, slots=True)
class DateRange:
    """An inclusive range of local dates."""

    first: date
    last: date

    def must_be_certifiable(self, today: date, *, has_imports: bool = False) -> None:
        """Raise CertificatePeriodInvalid if the range is reversed, too long or in the future."""
        years = _MAX_YEARS_WITH_IMPORTS if has_imports else MAX_YEARS
        longest = years_before(self.last, years)
        if not longest < self.first <= self.last <= today:
            raise CertificatePeriodInvalid(field="to", years=years)

    def around(self, zone: tzinfo) -> tuple[datetime, datetime]:
        """Return UTC bounds, with a margin, that contain every check-in of these dates."""
        begin = datetime.combine(max(self.first, _EARLIEST_DATE), time(), zone) - _SLACK
        end = datetime.combine(max(self.last, _EARLIEST_DATE), time(), zone) + _SLACK
        return begin.astimezone(UTC), end.astimezone(UTC)


def years_before(day: date, years: int) -> date:
    """Return the same date ``years`` earlier; 29 February becomes 28 if necessary."""
    if day.year <= years:
        return date.min
    try:
        return day.replace(year=day.year - years)
    except ValueError:
        return day.replace(year=day.year - years, day=28)
