"""Generate a case type's pages: its list, its forms and the page of one case.

A type with a *timeline* gives each transition its own route. Any other type is decided on the
case's page, where the form's *verdict*, such as "rejected", selects the transition. ``key`` is the
case's id in the URL.

The repository makes every permission check. Its views have only metadata, such as number and state,
unless ``has_content``. ``form.attempt`` runs an action and returns whether it succeeded, leaving
the value in ``form.result`` or the errors on the form.
"""

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import replace
from functools import partial, reduce
from typing import Any, NamedTuple

from flask import Response, request
from marshmallow import Schema

from shared.cases import schemas
from shared.cases.action_pages import CaseSummary, describe_effect, summarise
from shared.cases.case_type import CaseType, PageAction
from shared.cases.confidential_pages import access_rows, retention_rows
from shared.cases.context import CaseContext
from shared.cases.custom_fields import CUSTOM_VALUES, FormSettings
from shared.cases.detail_rows import CaseDisplay, TimelineItem
from shared.cases.display import format_state, format_title, stage_tone
from shared.cases.fields import CaseField
from shared.cases.forms import CaseForms, fold_controls
from shared.cases.header import Header, arrange, transition_action
from shared.cases.layout import FormGroup, TimelineEvent
from shared.cases.policy import Access
from shared.cases.refusals import ActionNotAllowed
from shared.cases.repository import PAGE_SIZE, CaseRepository, Permissions
from shared.cases.retention import CHILD_BORN_ON, DECISIONS
from shared.cases.schemas import ALL_STATES, CORRECTION, REASON
from shared.cases.tables import Table, build_table, columns_of, link_labels
from shared.cases.transitions import Transition, by_verdict, merged_inputs
from shared.cases.views import CasePage, CaseView, HistoryEntry, HistoryPage
from shared.cases.web import attachment_response
from shared.conditions import Unmet, distinct, is_blocked
from shared.fields import Words
from shared.pages import EditForm, Form, Pages, done, show, t
from shared.pages.example_texts import stored_phrase
from shared.pages.navigation import locate
from shared.refusal import Refusal
from shared.security.auth import Identity
from shared.storage import paging
from shared.web import allow, current
from shared.web.problems import language
from shared.web.revisions import lock_for_edit

MAX_SORTED = 1000
"""A sorted list is decrypted and ordered in memory, so it covers only this many cases."""
_BY_DEADLINE = "by-deadline"
_GET = ("GET",)
_POST = ("POST",)
_FORM = ("GET", "POST")
_ADD = ("新增", "Add")


class LinkedEvents(NamedTuple):
    """Events for a timeline, and (URL, label) links to those that it leaves out."""

    events: Sequence[TimelineEvent] = ()
    links: Sequence[tuple[str, str]] = ()


class _ListQuery(NamedTuple):
    """The validated query parameters of a list page."""

    state: str
    """A state of the case type, ``ALL_STATES`` or ``_BY_DEADLINE``."""
    organisation_id: str | None
    sort: str
    """A column's name, after "-" for descending order, or "" for the default order."""
    cursor: str | None


def pages(
    kind: CaseType,
    context: CaseContext,
    path: str,
    *,
    beside: Mapping[str, Words] | None = None,
    new: str = "",
    under: str = "office",
) -> Pages:
    """Build the standard pages of a case type at ``/<under>/<path>``.

    ``beside`` maps the paths of related pages to their titles, for the list's More menu. ``new`` is
    the URL of a custom creation page.
    """
    related = {f"/{under}/{other}": title for other, title in (beside or {}).items()}
    return CasePages(kind, context, f"/{under}/{path}", related=related, new_url=new).blueprint()


class CasePages:
    """The pages at ``url``. To extend them, override methods or templates in a subclass."""

    list_template = "cases/list.html"
    form_template = "cases/form.html"
    detail_template = "cases/detail.html"

    def __init__(
        self,
        case_type: CaseType,
        context: CaseContext,
        url: str,
        *,
        related: Mapping[str, Words] | None = None,
        new_url: str = "",
    ) -> None:
        self.case_type = case_type
        self.context = context
        self.url = url
        self.cases = CaseRepository(case_type, context)
        self._policy = case_type.policy
        self._related = related or {}
        location = locate(url)
        self._symbol = location.section.icon if location else "file-earmark-text"
        self._title = case_type.title
        if location and location.page.href == url:
            self._title = (location.page.zh, location.page.en)
        self._has_new_page = bool(case_type.input_fields) and (
            case_type.has_timeline or self._policy.create_role != "volunteer"
        )
        self._new_url = new_url or (f"{url}/new" if self._has_new_page else "")
        self._transitions = [
            transition
            for transition in case_type.transitions
            if not transition.is_internal and (case_type.has_timeline or not transition.owner_only)
        ]

    def blueprint(self) -> Pages:
        case_type = self.case_type
        case = "/<string:key>"
        blueprint = Pages(self.url.strip("/").replace("/", "_"), __name__, url_prefix=self.url)

        def add(
            rule: str, view: Callable[..., Response], methods: Sequence[str], role: str = ""
        ) -> None:
            guard = allow(role or self._policy.read_role, secret=self._policy.conceals_cases)
            endpoint = getattr(view, "__name__", rule.rpartition("/")[2])
            blueprint.add_url_rule(rule, endpoint, guard(view), methods=methods)

        add("", self.list_page, _FORM if case_type.number_prefix else _GET)
        has_form = case_type.masked_fields if case_type.has_timeline else self._transitions
        add(case, self.detail_page, _FORM if has_form else _GET)
        if self._has_new_page:
            add("/new", self.new_page, _FORM, self._policy.create_role)
        if case_type.editable:
            add(f"{case}/change", self.edit_page, _FORM, self._policy.create_role)
        if case_type.has_timeline:
            add(f"{case}/history/<int:sequence>", self.correction_page, _FORM)
            for transition in self._transitions:
                view = partial(self.transition_page, transition=transition)
                methods = _FORM if transition.inputs else _POST
                add(f"{case}/{transition.name}", view, methods, transition.role)
        if case_type.has_attachments:
            add(f"{case}/attachments/<string:attachment_id>", self.download, _GET)
        if case_type.confidential:
            add(f"{case}/request-access", self.access_request_page, _POST)
            add(f"{case}/accesses", self.access_log_page, _GET)
            add(f"{case}/retention", self.retention_page, _FORM)
        return blueprint

    # Extension points.

    def load_page(self, **options: Any) -> CasePage:
        """Load the list's cases. Override this to add filters."""
        return self.cases.page(**options)

    def list_context(self, page: CasePage) -> dict[str, Any]:
        """Return variables to add to those of ``list_template``, or to replace some."""
        return {}

    def detail_context(self, case: CaseView) -> dict[str, Any]:
        """Return variables for ``detail_template``. The case may have only its metadata."""
        return {}

    def detail_actions(self, case: CaseView, permissions: Permissions) -> Sequence[PageAction]:
        """Return the header's actions besides the transitions, which they precede."""
        actions = self.case_type.detail_actions if case.has_content else None
        return actions(case, self.context) if actions else ()

    def timeline_events(self, case: CaseView) -> Sequence[TimelineEvent]:
        """Return the events to merge with the history of a case whose content the user may read."""
        load = self.case_type.layout.timeline
        return load(case, current(), self.context) if load else ()

    def linked_events(self, case: CaseView) -> LinkedEvents:
        """Override this in place of ``timeline_events`` if the events have several pages."""
        return LinkedEvents(self.timeline_events(case))

    def rare_transitions(self, case: CaseView) -> Collection[str]:
        """Name the transitions that are never the primary action."""
        return ()

    def prompted_transitions(self, case: CaseView) -> Collection[str]:
        """Name the transitions that the template offers itself, outside the header."""
        return ()

    def initial_values(self) -> dict[str, Any]:
        """Prefill the creation form from the URL, which must never carry encrypted values."""
        return {
            field.name: request.args.get(field.name, "")[:40]
            for field in self.case_type.input_fields
            if not self.case_type.is_encrypted(field)
        }

    def load_new(self, form: Form, schema: Schema) -> dict[str, Any]:
        """Validate the creation form."""
        return self.forms.load(form, schema, self.case_type.input_fields)

    def create(self, values: dict[str, Any]) -> CaseView:
        return self.cases.create(values, by=current())

    def after_write(self, case: CaseView) -> Response:
        """Redirect to the case or, if the user may not see it, confirm the write without it."""
        if not current().has(self._policy.read_role):
            return done("/", "已提交。", "Submitted.")
        if case.access is Access.NONE:
            return done(
                self.url,
                "已提交。该记录仅限经办人员查看。",
                "Submitted. Only the people who handle this record can view it.",
            )
        return done(self.case_url(case), "已登记。", "Record saved.")

    def case_url(self, case: CaseView) -> str:
        return f"{self.url}/{self.case_type.id_of(case)}"

    @property
    def forms(self) -> CaseForms:
        return CaseForms(self.case_type, self.context, current())

    # Pages.

    def list_page(self) -> Response:
        """List cases by state and organisation, or the results of a search."""
        case_type = self.case_type
        by = current()
        states = self._state_options()
        organisations = self.context.store.copies.choices(by.paths(self._policy.read_role))
        search = Form()
        query = self._read_list_query(states, dict(organisations), is_search=search.sent)
        page = self._load_list(query, search, by)

        # An empty list says either that nothing is recorded yet, or that nothing matches.
        default_state = next(iter(states))
        is_narrowed = search.sent or query.state != default_state
        is_unused = not is_narrowed and self._has_no_cases(query, page, by)
        is_filtered = is_narrowed or (bool(query.organisation_id) and not is_unused)

        order = None if search.sent else query.sort  # a heading's link would lose a posted search
        table = build_table(case_type, page["items"], self.url, by, self.context, sort=order)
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

    def _has_no_cases(self, query: _ListQuery, page: CasePage, by: Identity) -> bool:
        """Check that the reader has no cases at all, with a query only if ``page`` cannot tell."""
        if page["items"] or query.cursor:
            return False
        is_unfiltered = query.state == ALL_STATES and not query.organisation_id
        return is_unfiltered or not self.cases.page(by=by)["items"]

    def detail_page(self, key: str) -> Response:
        """Show a case. A POST reveals a field or, without a timeline, makes a decision."""
        case_type = self.case_type
        by = current()
        case = self.cases.get(key, by=by)
        permissions = self.cases.permissions(key, by=by)
        # Of the decisions that the reader may make, offer those that no unmet condition blocks.
        allowed = self._verdicts(permissions)
        unmet = self.cases.unmet_by_transition(key, by=by)
        verdicts = {
            verdict: transition
            for verdict, transition in allowed.items()
            if not is_blocked(unmet.get(transition.name, ()))
        }
        form = Form()
        if form.sent and case_type.has_timeline:
            case = self._with_revealed_field(key, case, form.value("field"))
        elif form.sent and form.attempt(lambda: self._decide(key, form)):
            return self._after_decision(key)
        history = self.cases.history(key, by=by, cursor=request.args.get("cursor") or None)
        is_first_page = not request.args.get("cursor")
        # A case without a timeline is decided in a form on this page, if the decision has inputs
        # or the type has a review queue. Otherwise the decisions are actions in the page's header.
        inputs = [] if case_type.has_timeline else merged_inputs([*verdicts.values()])
        has_decision_form = not case_type.has_timeline and bool(inputs or case_type.review_queue)
        extra_rows = case_type.detail_rows if case.has_content else None
        obstacle = None if allowed else permissions.obstacle  # why the reader cannot decide
        url = self.case_url(case)
        links = self._link_labels(case)
        display = CaseDisplay(case_type, case, history["items"], url, self.context, links)
        has_events = case.has_content and is_first_page
        events, earlier = self.linked_events(case) if has_events else LinkedEvents()
        variables: dict[str, Any] = {
            "title": format_title(case_type, case),
            "back": (self.url, t(*self._title)),
            "symbol": self._symbol,
            "header": self._header(case, permissions, {} if has_decision_form else verdicts),
            "case_type": case_type,
            "case": case,
            "url": url,
            "state": format_state(case_type, case, self.context),
            "tone": stage_tone(case_type, case, self.context),
            "display": display,
            "lead": display.lead(),
            "details": display.details(),
            "timeline": display.timeline(
                events,
                is_first_page=is_first_page,
                is_last_page=not history["next_cursor"],
            ),
            "timeline_links": earlier,
            "attachments": display.attachments(self._file_entries(key, case, history)),
            "next_cursor": history["next_cursor"],
            "extra_rows": extra_rows(case, self.context) if extra_rows else (),
            "permissions": permissions,
            "unmet_conditions": distinct(unmet.values()),
            "author_id": by.volunteer_id if case.access is Access.CONTENT else "",
            "obstacle": obstacle.text(language()) if obstacle else "",
            "transitions": [*verdicts.values()],
            "verdicts": [
                (name, t(item.zh, item.en)) for name, item in verdicts.items() if has_decision_form
            ],
            "form": form,
            "controls": self.forms.controls(inputs, self._policy.read_role),
            "current_time": self.context.clock(),
        }
        variables |= self.detail_context(case)
        return show(self.detail_template, status=form.status, **variables)

    def new_page(self) -> Response:
        case_type = self.case_type
        form = Form(self.initial_values())
        paths = current().paths(self._policy.create_role)
        # Offices can hide fields and add their own. The organisation is not chosen yet, so use what
        # the user's offices have in common; ``_after_create`` asks for the rest.
        each = [case_type.form_settings(path, self.context) for path in paths]
        settings = reduce(FormSettings.intersection, each or [FormSettings()])

        def save() -> CaseView:
            schema = schemas.create_schema(case_type, settings)
            return self.create(self.load_new(form, schema))

        if form.sent and form.attempt(save):
            return self._after_create(form.result, settings)
        fields = settings.form_fields(case_type.input_fields)
        return self.show_form(
            form,
            t(*case_type.label(*_ADD)),
            fields,
            description=t(*case_type.description),
            notes=[t(*note) for note in case_type.layout.form_notes],
            form_groups=case_type.layout.form_groups,
        )

    def edit_page(self, key: str) -> Response:
        lock_for_edit(key)
        case_type = self.case_type
        case = self.cases.get_for_edit(key, by=current())
        settings = self._form_settings(case)
        editable = case_type.editable_fields
        fields = settings.form_fields(editable)
        initial = self.forms.initial_values(editable, case)
        form = EditForm({**initial, CUSTOM_VALUES: settings.initial_values(case)}, record=case)

        def save() -> CaseView:
            values = self.forms.load(form, schemas.edit_schema(case_type, settings), editable)
            # Fields that the office hides are not posted, and must not be reset to their defaults.
            hidden = (field.stored_name for field in editable if field not in fields)
            values |= {name: case.get(name) for name in hidden}
            return self.cases.edit(key, values, by=current())

        if form.sent and form.attempt(save):
            # An edit can take away the editor's own access; ``Access.NONE`` is 0.
            url = self.case_url(case) if form.result.access else self.url
            return done(url, "已修改。", "Changes saved.")
        title = t(*case_type.label("修改", "Edit"))
        return self.show_form(
            form,
            title,
            fields,
            key,
            description=t(
                "修改后，办理记录中仍可查到原来的内容。", "The history keeps the earlier values."
            ),
            form_groups=case_type.layout.form_groups,
            has_summary=False,
        )

    def transition_page(self, key: str, transition: Transition) -> Response:
        """Show and handle a transition's form. A refusal keeps the text, even if access is lost."""
        form = Form()
        title = t(transition.zh, transition.en)
        unmet = list[Unmet]()
        if not form.sent:
            permissions = self.cases.permissions(key, by=current())
            if transition in permissions.inapplicable:  # after Back, or a colleague was first
                return done(
                    f"{self.url}/{key}",
                    "这一步已经办过，或现在不能办理。请查看下方的最新进展。",
                    "That step is already done or does not apply now. This is the current record.",
                )
            if transition not in permissions.transitions:
                raise permissions.obstacle or ActionNotAllowed
        elif form.attempt(lambda: self._apply(key, transition, form)):
            if transition.saved_message and form.result.has_content:
                return done(self.case_url(form.result), *transition.saved_message)
            return self.after_write(form.result)
        if transition.conditions:
            unmet = self.cases.unmet_by_transition(key, by=current()).get(transition.name, [])
        return self.show_form(
            form,
            title,
            transition.inputs,
            key,
            submit_label=title,
            unmet_conditions=unmet,
            description=t(*transition.description),
            effect=describe_effect(self.case_type, transition),
        )

    def correction_page(self, key: str, sequence: int) -> Response:
        form = Form()

        def save() -> CaseView:
            text = form.load(schemas.input_schema("correction", [CORRECTION]))["text"]
            return self.cases.correct(key, sequence, text, by=current())

        if not form.sent and self.cases.get(key, by=current()).access < Access.CONTENT:
            raise ActionNotAllowed
        if form.sent and form.attempt(save):
            return self.after_write(form.result)
        title = t("更正办理记录", "Correct an entry")
        description = t(
            "更正将作为新的一条加入办理记录，原来的内容仍会保留。",
            "Your correction is added to the history, and the original entry stays there.",
        )
        hint = ("请写明哪里有误，以及正确的内容。", "Say what is wrong, and what is right.")
        return self.show_form(
            form,
            title,
            [replace(CORRECTION, hint=hint)],
            key,
            description=description,
            submit_label=t("保存更正", "Save correction"),
            corrected=self._corrected_item(key, sequence),
        )

    def access_request_page(self, key: str) -> Response:
        form = Form()
        title = t("说明理由并查看", "Open with a reason")

        def save() -> CaseView:
            reason = form.load(schemas.input_schema("access_request", [REASON]))["reason"]
            return self.cases.request_access(key, reason, by=current())

        if form.attempt(save):
            url = self.case_url(form.result)
            return done(
                url, "您可在一小时内查看这条记录。", "You can view this record for one hour."
            )
        return self.show_form(form, title, [REASON], key, submit_label=title)

    def access_log_page(self, key: str) -> Response:
        page = self.cases.access_log(key, by=current(), cursor=request.args.get("cursor") or None)
        return show(
            "cases/access_log.html",
            title=t("访问记录", "Access log"),
            back=self._back_link(key),
            rows=access_rows(self.case_type, page["items"], self.context),
            next_cursor=page["next_cursor"],
        )

    def retention_page(self, key: str) -> Response:
        form = Form()
        status = self.cases.retention_status(key, by=current())
        schema = schemas.input_schema("retention", schemas.RETENTION_INPUTS, for_form=True)
        if form.sent and form.attempt(
            lambda: self.cases.decide_retention(key, form.load(schema), by=current())
        ):
            return done(f"{self.url}/{key}/retention", "已保存。", "Decision saved.")
        inputs = [REASON, CHILD_BORN_ON] if "propose" in status["actions"] else [REASON]
        return show(
            "cases/retention.html",
            title=t("保管与销毁", "Retention"),
            status=form.status,
            back=self._back_link(key),
            form=form,
            retention=status,
            rows=retention_rows(self.case_type, status, self.context),
            decisions=[(name, t(*DECISIONS[name].label)) for name in status["actions"]],
            controls=self.forms.controls(inputs),
        )

    def download(self, key: str, attachment_id: str) -> Response:
        file = self.cases.attachment(key, attachment_id, by=current())
        return attachment_response(file, attachment_id, confidential=self.case_type.confidential)

    def show_form(
        self, form: Form, title: str, fields: Sequence[CaseField], key: str = "", **variables: Any
    ) -> Response:
        """Render ``form_template`` for the case ``key``, or for a new case."""
        groups: Sequence[FormGroup] = variables.pop("form_groups", ())
        has_summary = variables.pop("has_summary", bool(key))
        controls = self.forms.name_people(form, self.forms.controls(fields))
        controls, folds = fold_controls(form, controls, groups)
        back_url, back_label = self._back_link(key)
        summary = self._read_summary(key) if has_summary else None
        if summary and not self.case_type.confidential:
            back_label = summary.heading
        return show(
            self.form_template,
            title=title,
            status=form.status,
            back=(back_url, back_label),
            case_type=self.case_type,
            is_new=not key,
            record_summary=summary,
            form=form,
            controls=controls,
            folds=folds,
            has_files=any(field.kind == "file" for field in fields),
            **variables,
        )

    def _read_summary(self, key: str) -> CaseSummary | None:
        """Read the case as its own page does, with the same access and the same log entry."""
        try:
            case = self.cases.get(key, by=current())
        except Refusal:  # a refused form keeps its text even after access is lost
            return None
        url = self.case_url(case)
        display = CaseDisplay(self.case_type, case, (), url, self.context, self._link_labels(case))
        return summarise(self.case_type, case, display, self.context)

    def _corrected_item(self, key: str, sequence: int) -> TimelineItem | None:
        try:
            entry = self.cases.history_entry(key, sequence, by=current())
        except Refusal:
            return None
        case = self.cases.find_one({self.case_type.url_field: key}, by=current())
        if not (entry and case):
            return None
        display = CaseDisplay(self.case_type, case, [entry], self.case_url(case), self.context)
        [item] = display.timeline(is_first_page=True, is_last_page=False)
        return item

    def _empty_title(self) -> str:
        noun = self.case_type.label()[0]
        plural = self.case_type.title[1].lower()
        if self._policy.conceals_cases:  # there may be cases that the user must not know of
            return t(f"暂无可查看的{noun}", f"No {plural} to show")
        return t(f"还没有{noun}", f"No {plural} yet")

    def _link_labels(self, case: CaseView) -> dict[str, str]:
        labels: dict[str, str] = {}
        for field in self.case_type.fields:
            if field.kind == "case" and (case_id := case.get(field.stored_name)):
                target = self.case_type.links[field.name].case_type
                labels |= link_labels(target, [case_id], current(), self.context)
        return labels

    def _back_link(self, key: str) -> tuple[str, str]:
        where = {self.case_type.url_field: key}
        if key and (case := self.cases.find_one(where, by=current())):
            return self.case_url(case), format_title(self.case_type, case)
        return self.url, t(*self._title)

    def _header(
        self, case: CaseView, permissions: Permissions, verdicts: Mapping[str, Transition]
    ) -> Header:
        case_type = self.case_type
        url = self.case_url(case)
        actions = [*self.detail_actions(case, permissions)]
        rare = self.rare_transitions(case)
        prompted = self.prompted_transitions(case)
        for verdict, transition in verdicts.items():
            if case_type.has_timeline:
                action = transition_action(transition, f"{url}/{transition.name}")
            else:
                action = transition_action(transition, url, verdict)
            if transition.name in rare:
                ends_case = transition.target is not None and case_type.is_final(transition.target)
                is_destructive = action.is_destructive or (ends_case and action.post is None)
                action = action._replace(is_primary=False, is_destructive=is_destructive)
            if transition.name not in prompted:
                actions.append(action)
        if case_type.confidential and permissions.can_export:
            actions.append(PageAction(t("访问记录", "Access log"), f"{url}/accesses", "eye"))
        if permissions.can_decide_retention:
            actions.append(PageAction(t("保管与销毁", "Retention"), f"{url}/retention", "archive"))
        edit = PageAction(t("修改", "Edit"), f"{url}/change", "pencil")
        return arrange(actions, edit if permissions.can_edit else None)

    def _file_entries(self, key: str, case: CaseView, shown: HistoryPage) -> list[HistoryEntry]:
        """Return history entries that include the latest files, however long the history is."""
        names = [
            transition.name
            for transition in self.case_type.transitions
            if any(field.kind == "file" for field in transition.inputs)
        ]
        if not (names and case.has_content):
            return []
        if shown["next_cursor"] or request.args.get("cursor"):
            return self.cases.history(key, by=current(), transitions=names)["items"]
        return shown["items"]

    def _search_indexes(self) -> list[tuple[str, str]]:
        if not self.case_type.number_prefix:
            return []
        fields = self.case_type.blind_indexes.items()
        return [
            ("number", t("编号", "Number")),
            *((name, t(*field.words)) for name, field in fields),
        ]

    def _state_options(self) -> dict[str, Words]:
        """Return the options of the list's filter, starting with the default."""
        general = {ALL_STATES: ("全部状态", "Any status")}
        if self.case_type.deadlines:
            general[_BY_DEADLINE] = ("待办（按期限）", "To do, by deadline")
        states = dict(self.case_type.states)
        return general | states if self.case_type.has_timeline else states | general

    def _search(self, form: Form) -> CasePage:
        query = form.load(schemas.search_schema(self.case_type))
        where = self.cases.lookup_filter(query["index"], stored_phrase(query["text"]))
        return self.cases.page(by=current(), where=where, cursor=query["cursor"])

    def _form_settings(self, case: CaseView) -> FormSettings:
        path = self.case_type.organisation.current_path(case, self.context)
        return self.case_type.form_settings(path, self.context)

    def _with_revealed_field(self, key: str, case: CaseView, name: str) -> CaseView:
        value = self.cases.reveal(key, name, by=current())
        [field] = [field for field in self.case_type.fields if field.name == name]
        return CaseView({**case, field.stored_name: value}, case.access, {*case.masked} - {name})

    def _verdicts(self, permissions: Permissions) -> dict[str, Transition]:
        return {
            verdict: transition
            for verdict, transition in by_verdict(self._transitions).items()
            if transition in permissions.transitions
        }

    def _decide(self, key: str, form: Form) -> CaseView:
        verdicts = by_verdict(self._transitions)
        schema = schemas.transition_schema(self.case_type, self._transitions, for_form=True)
        values = self.forms.load(form, schema, merged_inputs(self._transitions))
        transition = verdicts[values.pop("verdict")] if len(verdicts) > 1 else self._transitions[0]
        return self.cases.apply(key, transition.name, values, by=current())

    def _apply(self, key: str, transition: Transition, form: Form) -> CaseView:
        schema = schemas.transition_schema(self.case_type, [transition], for_form=True)
        values = self.forms.load(form, schema, transition.inputs)
        return self.cases.apply(key, transition.name, values, by=current())

    def _after_create(self, case: CaseView, shown: FormSettings) -> Response:
        """Continue to the edit page if the chosen organisation has further custom fields."""
        can_edit = self.case_type.editable and case.access is Access.CONTENT
        custom = self._form_settings(case).custom if can_edit else ()
        if all(field in shown.custom for field in custom):
            return self.after_write(case)
        return done(
            f"{self.case_url(case)}/change",
            "已登记。请补充填写该组织要求的以下内容。",
            "Record saved. This organisation also needs the details below.",
        )

    def _after_decision(self, key: str) -> Response:
        if not self.case_type.review_queue:
            url = f"{self.url}/{key}"
            return done(url, "已办理，记录保留。", "Status updated. The record has been kept.")
        pending = self.cases.page(by=current(), state=self.case_type.initial_state, limit=1)
        if pending["items"]:
            url = self.case_url(pending["items"][0])
            return done(
                url,
                "已处理。下面是下一条待处理的记录。",
                "Decision saved. The next item is shown below.",
            )
        return done(
            self.url,
            "已处理。没有其他待处理事项。",
            "Decision saved. There are no more pending items.",
        )


def _page_of_sorted(table: Table, cursor: str | None) -> tuple[Table, CasePage]:
    """Cut out one page. The cursor is a position, because a URL must not carry a name."""
    rows, next_cursor = paging.page_by_position(table.rows, cursor, PAGE_SIZE)
    page = CasePage(items=[row.case for row in rows], next_cursor=next_cursor)
    return table._replace(rows=rows), page
