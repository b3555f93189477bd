"""No query stops at a fixed number of records unless the reader can tell, or reach the rest.

A constant that is passed as a ``limit`` is accepted if

- the call asks for one more, as in ``MAX_ROWS + 1``, to refuse or to say that there are more;
- its name says that it is a delay, or the size of a batch or a page; or
- SHORT_LISTS gives the reason why a short list misleads nobody.

To read everything, use ``iterate_pages``, ``scan`` or ``CaseRepository.iterate``.
"""

import ast
import re
from collections import defaultdict
from collections.abc import Iterator
from itertools import chain

from tests.architecture.sources import files, name_of, tree_of

NO_CUT = re.compile(r"BATCH|PAGE_SIZE|_PER_(ROUND|RUN|STEP)|NO_LIMIT|DELAY")
LIMIT = re.compile(r"MAX|MOST|LIMIT|LATEST|SHOWN|LISTED|ROWS|SIZE|LENGTH|FEW")
COMMON_NAMES = {"find", "search", "read", "get"}  # other classes have them, without a limit
NO_QUERIES = {"split_people", "read_group_note", "show", "fragment"}
LARGEST_PROBE = 2  # a limit of 1 or 2 asks whether there is any, or more than one
SHORT_LISTS = {
    "the page says that there are more, or links to them": [
        "activities/core/attendance/views.py _MAX_RECENT",
        "activities/core/browsing/pages/home.py _MAX_CARDS",
        "activities/core/browsing/pages/home.py _MAX_NEWS",
        "activities/core/rosters/views.py MAX_CHOICES",
        "activities/core/sign_ups/store/rosters.py MAX_COUNTED",
        "activities/staffing/schedule/operations.py MAX_PEOPLE",
        "activities/staffing/schedule/views.py MAX_SHIFTS",
        "activities/workspace/today/pages/tasks.py _MAX_COUNT",
        "hours/reporting/statistics/views.py _MAX_TEAMS",
        "hours/workspace/today/pages/tasks.py MAX_PER_KIND",
        "registers/reporting/logbooks/cases/families.py MAX_ROWS",
        "registers/reporting/logbooks/cases/office.py MAX_ROWS",
        "registers/workspace/search/cases.py LONG_LIMIT",
        "registers/workspace/today/cases/listing.py MAX_PER_KIND",
        "registers/workspace/today/cases/rights_desk.py _MAX_CASES",
        "shared/health/monitor.py MAX_COUNTED",
        "volunteers/core/organisations/pages/picker.py MAX_OPTIONS",
        "volunteers/core/registration/pages/hosts.py MAX_OPTIONS",
        "volunteers/workspace/today/web.py MAX_PER_KIND",
        "volunteers/workspace/today/web.py _MAX_COUNT",
    ],
    "it is shown as the latest few, as examples or as suggestions": [
        "activities/core/courses/store.py 50",
        "activities/core/publishing/views.py _MAX_RECENT",
        "activities/core/sign_ups/store/organiser_queries.py 2000",
        "activities/core/sign_ups/store/organiser_queries.py 30",
        "activities/staffing/invitations/operations.py MAX_SUGGESTIONS",
        "activities/workspace/office_fragments/views.py _MAX_ACTIVITIES",
        "activities/workspace/tour/operations.py _MAX_ARRIVALS",
        "activities/workspace/tour/pages/jobs.py _MAX_WAITING",
        "hours/benefits/certificate_printing/operations.py _LATEST_PRINTS",
        "notifications/inbox/pages/tour.py _MAX_MESSAGES",
        "registers/reporting/work_reports/views/duties.py MAX_DUTIES",
        "registers/reporting/work_reports/views/examples.py _ROWS_AT_ONCE",
        "shared/health/bus_store.py _REQUESTS_SHOWN",
        "shared/pages/rendering.py _MAX_SOLE_DECISIONS",
        "volunteers/core/accounts/views.py 10",
        "volunteers/core/directory/store.py _HISTORY_LENGTH",
        "volunteers/core/people/views.py 5",
    ],
    "it is the size of a page or a batch": [
        "hours/oversight/rule_simulations/store.py _MAX_PEOPLE",
        "hours/reporting/handovers/pages/handing_over.py _HISTORY_ROWS",
        "notifications/channels/operations/send_alerts.py _MAX_THREADS",
        "notifications/webhooks/pages.py _ROWS",
        "registers/casework/families/pages/records.py _SECTION_SIZE",
        "shared/storage/attachments.py 10",
        "volunteers/membership/profiles/pages/own.py 50",
    ],
    "there cannot be more": [
        "activities/staffing/schedule/operations.py MAX_SHEET_NAMES",
        "hours/benefits/rewards/views.py _MAX_MATCHES",
        "volunteers/core/people/store/people.py MAX_LINKED_CHILDREN",
    ],
    "it only chooses a query plan, or spares a repeated log entry": [
        "volunteers/core/people/store/accesses.py _LATEST_ENTRIES",
        "volunteers/workspace/search/store.py _FEW",
    ],
}


def find_limit_positions(trees: list[ast.Module]) -> dict[str, set[int]]:
    """Return the positions of ``limit`` among the arguments of the stores' methods, by name."""
    positions = defaultdict(set, {"limit": {0}})  # a cursor's method
    for tree in trees:
        classes = (node for node in tree.body if isinstance(node, ast.ClassDef))
        for node in chain.from_iterable(owner.body for owner in classes):
            if isinstance(node, ast.FunctionDef) and node.name not in COMMON_NAMES:
                names = [argument.arg for argument in node.args.args if argument.arg != "self"]
                if "limit" in names:
                    positions[node.name].add(names.index("limit"))
    return positions


def list_limits(node: ast.AST, positions: dict[str, set[int]]) -> Iterator[ast.expr]:
    """Yield the limits that a call or a stage of a pipeline is given."""
    if isinstance(node, ast.Dict):
        for key, value in zip(node.keys, node.values, strict=True):
            if isinstance(key, ast.Constant) and key.value == "$limit":
                yield value
    elif isinstance(node, ast.Call):
        name = getattr(node.func, "attr", None) or getattr(node.func, "id", "")
        if name[:1].isupper() or name in NO_QUERIES:  # a refusal states its limit
            return
        yield from (keyword.value for keyword in node.keywords if keyword.arg == "limit")
        yield from (node.args[at] for at in positions.get(name, ()) if at < len(node.args))


def find_cuts(tree: ast.Module, positions: dict[str, set[int]]) -> Iterator[str]:
    """Yield each fixed limit that neither looks ahead nor is a batch's or a page's."""
    for node in ast.walk(tree):
        for limit in list_limits(node, positions):
            name = getattr(limit, "attr", None) or getattr(limit, "id", "")
            number = getattr(limit, "value", None)
            if LIMIT.search(name) and not NO_CUT.search(name):
                yield name
            elif isinstance(number, int) and number > LARGEST_PROBE:
                yield str(number)


def test_the_check_tells_a_cut_from_a_batch_and_a_look_ahead() -> None:
    tree = ast.parse(
        "class Store:\n    def latest(self, key, limit): rows.find(key, limit=limit)\n"
        "store.latest(key, MAX_A); rows.find(limit=500); rows.limit(MAX_B); {'$limit': MAX_C}\n"
        "store.latest(key, MAX_D + 1); rows.find(limit=_BATCH_SIZE); rows.find(limit=1)"
    )
    assert set(find_cuts(tree, find_limit_positions([tree]))) == {"MAX_A", "500", "MAX_B", "MAX_C"}


def test_every_fixed_limit_of_a_query_has_a_reason() -> None:
    trees = {
        path: tree_of(path)
        for path in files("services", "shared")
        if re.search(r"limit|MAX_|_ROWS", path.read_text(encoding="utf-8"))
    }
    stores = [tree for path, tree in trees.items() if "store" in name_of(path)]
    positions = find_limit_positions(stores)
    found = {
        f"{name_of(path).removeprefix('services/')} {name}"
        for path, tree in trees.items()
        for name in find_cuts(tree, positions)
    }
    unexplained = found - {cut for cuts in SHORT_LISTS.values() for cut in cuts}
    assert not unexplained, "\n".join(sorted(unexplained))
