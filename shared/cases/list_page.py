"""The page that lists a type's cases."""

from collections.abc import Collection
from typing import Any, NamedTuple

from flask import Response, request

from shared.cases import schemas
from shared.cases.base_pages import BasePages
from shared.cases.repository import PAGE_SIZE
from shared.cases.schemas import ALL_STATES
from shared.cases.tables import Table, build_table, columns_of
from shared.cases.views import CasePage
from shared.fields import Words
from shared.pages import Form, show, t
from shared.pages.example_texts import stored_phrase
from shared.security.auth import Identity
from shared.storage import paging
from shared.web import current

MAX_SORTED = 1000
"""A sorted list is decrypted and ordered in memory, so it covers only this many cases."""
_BY_DEADLINE = "by-deadline"


class _ListQuery(NamedTuple):
    """The validated query parameters of a list page."""

    state: str
    """A state of the case type, ``ALL_STATES`` or ``_BY_DEADLINE``."""
    organisation_id: str | None
    sort: str
    """A column's name, after "-" for descending order, or "" for the default order."""
    cursor: str | None


class ListPage(BasePages):
    """The list of a type's cases, with its filters, order and search."""

    list_template = "cases/list.html"

    def load_page(self, **options: Any) -> CasePage:
        """Load the list's cases. Override this to add filters."""
        return self.cases.page(**options)

    def list_context(self, page: CasePage) -> dict[str, Any]:
        """Return variables to add to those of ``list_template``, or to replace some."""
        return {}

    def list_page(self) -> Response:
        """List cases by state and organisation, or the results of a search."""
        case_type = self.case_type
        by = current()
        states = self.state_options()
        organisations = self.context.store.replicas.choices(by.paths(self._policy.read_role))
        search = Form()
        query = self._read_list_query(states, dict(organisations), is_search=search.sent)
        page = self._load_list(query, search, by)

        # An empty list says either that nothing is recorded yet, or that nothing matches.
        default_state = next(iter(states))
        is_narrowed = search.sent or query.state != default_state
        is_unused = not is_narrowed and self._has_no_cases(query, page, by)
        is_filtered = is_narrowed or (bool(query.organisation_id) and not is_unused)

        order = None if search.sent else query.sort  # a heading's link would lose a posted search
        table = build_table(
            case_type,
            page["items"],
            self.url,
            by,
            self.context,
            sort=order,
            state_filter=t(*states[query.state]),
        )
        sort_limit = MAX_SORTED if query.sort and page["next_cursor"] else None
        if query.sort:
            table, page = _page_of_sorted(table, query.cursor)
        variables: dict[str, Any] = {
            "title": t(*self._title),
            "symbol": self._symbol,
            "case_type": case_type,
            "summary": t(*(case_type.layout.summary or case_type.description)),
            "empty_title": self._empty_title(),
            "is_filtered": is_filtered,
            "is_unused": is_unused,
            "all_url": f"{self.url}?state={ALL_STATES}",
            "indexes": self._search_indexes(),
            "filters": Form(
                {
                    "state": query.state,
                    "organisation_id": query.organisation_id,
                    "sort": query.sort,
                },
                "filters",
            ),
            "search": search,
            "states": [(name, t(*label)) for name, label in states.items()],
            "organisations": organisations,
            "table": table,
            "sort_limit": sort_limit,
            "next_cursor": page["next_cursor"],
            "new_url": self._new_url if by.has(self._policy.create_role) else "",
            "related": [
                (url, t(*title)) for url, title in self._related.items() if url != self.url
            ],
            "current_time": self.context.clock(),
        }
        return show(self.list_template, status=search.status, **variables | self.list_context(page))

    def _read_list_query(
        self, states: Collection[str], organisation_ids: Collection[str], *, is_search: bool
    ) -> _ListQuery:
        """Read the query string. A value that the page does not offer becomes the default."""
        state = request.args.get("state")
        if state is None or state not in states:
            state = next(iter(states))
        organisation_id = request.args.get("organisation_id")
        if organisation_id not in organisation_ids:
            organisation_id = None
        sort = request.args.get("sort", "")
        sortable = [column.name for column in columns_of(self.case_type)]
        if is_search or sort.removeprefix("-") not in sortable:
            sort = ""
        return _ListQuery(state, organisation_id, sort, request.args.get("cursor") or None)

    def _load_list(self, query: _ListQuery, search: Form, by: Identity) -> CasePage:
        """Load the cases that the filters or the search select. An invalid search finds none."""
        page = CasePage(items=[], next_cursor=None)
        if not search.sent:
            page = self.load_page(
                by=by,
                state=query.state if query.state in self.case_type.states else None,
                organisation_id=query.organisation_id,
                order="due" if query.state == _BY_DEADLINE else "newest",
                # A sorted list is loaded from its start, and then sorted and paged in memory.
                cursor=None if query.sort else query.cursor,
                limit=MAX_SORTED if query.sort else PAGE_SIZE,
            )
        elif search.attempt(lambda: self._search(search)):
            page = search.result
        # The case type's own ranking applies only if the whole list is on this page.
        rank = self.case_type.layout.rank
        if rank and not (query.cursor or page["next_cursor"]):
            page["items"].sort(key=rank)
        return page

    def _search(self, form: Form) -> CasePage:
        query = form.load(schemas.search_schema(self.case_type))
        where = self.cases.lookup_filter(query["index"], stored_phrase(query["text"]))
        return self.cases.page(by=current(), where=where, cursor=query["cursor"])

    def _has_no_cases(self, query: _ListQuery, page: CasePage, by: Identity) -> bool:
        """Check that the reader has no cases at all, with a query only if ``page`` cannot tell."""
        if page["items"] or query.cursor:
            return False
        is_unfiltered = query.state == ALL_STATES and not query.organisation_id
        return is_unfiltered or not self.cases.page(by=by)["items"]

    def _empty_title(self) -> str:
        noun = self.case_type.label()[0]
        plural = self.case_type.title[1].lower()
        if self._policy.conceals_cases:  # there may be cases that the user must not know of
            return t(f"暂无可查看的{noun}", f"No {plural} to show")
        return t(f"还没有{noun}", f"No {plural} yet")

    def _search_indexes(self) -> list[tuple[str, str]]:
        if not self.case_type.number_prefix:
            return []
        fields = self.case_type.blind_indexes.items()
        return [
            ("number", t("编号", "Number")),
            *((name, t(*field.words)) for name, field in fields),
        ]

    def state_options(self) -> dict[str, Words]:
        """Return the options of the list's filter, starting with the default."""
        general = {ALL_STATES: ("全部状态", "Any status")}
        if self.case_type.deadlines:
            general[_BY_DEADLINE] = ("待办（按期限）", "To do, by deadline")
        states = dict(self.case_type.states)
        return general | states if self.case_type.has_timeline else states | general


def _page_of_sorted(table: Table, cursor: str | None) -> tuple[Table, CasePage]:
    """Cut out one page. The cursor is a position, because a URL must not carry a name."""
    rows, next_cursor = paging.page_by_position(table.rows, cursor, PAGE_SIZE)
    page = CasePage(items=[row.case for row in rows], next_cursor=next_cursor)
    return table._replace(rows=rows), page
