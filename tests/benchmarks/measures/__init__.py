"""The measures, in order of importance. Each module has ``measure(plan)``, giving its results."""

from tests.benchmarks.measures import (
    backlog,
    certificate,
    check_in,
    city,
    counted,
    county,
    crediting,
    decade,
    ephios,
    growth,
    ledger,
    limits,
    office,
    relay,
    rush,
    web,
)
from tests.benchmarks.run import Measure, Measures

MEASURES: Measures = {
    "rush": Measure(("S11", "S12"), rush.measure, needs_servers=False),
    "county": Measure(
        ("S2", "pages", "P7-calm", "S1", "P7", "overload"), county.measure, needs_servers=False
    ),
    "office": Measure(tuple(office.GROUPS), office.measure, needs_servers=False),
    "ephios": Measure(("ephios",), ephios.measure, needs_servers=False),
    "check-in": Measure(("P6",), check_in.measure),
    "credits": Measure(("P1", "P2", "P3", "P4"), crediting.measure),
    "decade": Measure(
        ("decade-pages", "decade-rush", "decade-restore", "decade-verify"),
        decade.measure,
        needs_servers=False,
    ),
    "city": Measure(("city-build", "city-pages", "city-load"), city.measure, needs_servers=False),
    "growth": Measure(("P10", "P14", "P14-roster"), growth.measure),
    "certificate": Measure(("S6",), certificate.measure, needs_servers=False),
    "limits": Measure(("limits",), limits.measure),
    "relay": Measure(("P5",), relay.measure),
    "web": Measure(("P10-roster",), web.measure),
    "counted": Measure(("P8", "P9", "P11"), counted.measure),
    "backlog": Measure(("P13",), backlog.measure),
    "ledger": Measure(("ledger",), ledger.measure),
}
DEFAULT = "rush,county,office,ephios,check-in,P3,P4"
"""The measures that the page needs, except ``decade`` and ``city``, which take as long again."""
