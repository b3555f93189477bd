"""``make access-matrix``: write matrix.txt, and print what a phone should not get."""

import os
from contextlib import ExitStack

from tests.access.matrix import TABLE, format_table, measure_all, open_office
from tests.support.databases import drop_spare_databases, temporary_test_mongo

with ExitStack() as stack:
    uri = os.environ.get("KINDHOURS_TEST_MONGO_URI")
    uri = uri or stack.enter_context(temporary_test_mongo())
    stack.callback(drop_spare_databases, uri)
    rows = measure_all(stack.enter_context(open_office(uri)))
TABLE.write_text(format_table(rows))
faults = [fault for row in rows for fault in (*row.phone_gains(), *row.crashes())]
print(*faults, f"Wrote {len(rows)} routes to {TABLE}.", sep="\n")  # noqa: T201
raise SystemExit(bool(faults))
