"""The page of one case: its header, values, timeline and decisions.

A type that ``has_timeline`` gives each transition a page of its own. Any other type is decided on
this page, where the form's verdict, such as "rejected", selects the transition.

``key`` is the case's id in the URL. The repository makes every permission check.
"""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from typing import Any, NamedTuple

from flask import Response, request

from shared.cases import schemas
from shared.cases.base_pages import BasePages
from shared.cases.case_type import Confirmation, PageAction
from shared.cases.detail_rows import CaseDisplay
from shared.cases.display import format_state, format_title, stage_tone
from shared.cases.header import Header, arrange, transition_action
from shared.cases.layout import TimelineEvent
from shared.cases.permissions import Permissions, warn_of_children
from shared.cases.policy import Access
from shared.cases.timeline import Timeline
from shared.cases.transitions import Transition, by_verdict, merged_inputs
from shared.cases.views import CaseView, HistoryEntry, HistoryPage
from shared.cases.web import attachment_response
from shared.conditions import Unmet, distinct, is_blocked
from shared.pages import Form, done, show, t
from shared.web import current
from shared.web.problems import language


class LinkedEvents(NamedTuple):
    """Events for a timeline, and (URL, label) links to those that it leaves out."""

    events: Sequence[TimelineEvent] = ()
    links: Sequence[tuple[str, str]] = ()


class DetailPage(BasePages):
    """The page of one case. Subclasses override the public methods before ``detail_page``."""

    detail_template = "cases/detail.html"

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

    def detail_page(self, key: str) -> Response:
        """Show a case. A POST reveals a field or, without a timeline, makes a decision."""
        case_type = self.case_type
        by = current()
        case = self.cases.get(key, by=by)
        permissions = self.cases.permissions(key, by=by)
        unmet = self.cases.unmet_by_transition(key, by=by)
        form = Form()
        if form.sent and case_type.has_timeline:
            case = self._with_revealed_field(key, case, form.value("field"))
        elif form.sent and form.attempt(lambda: self._decide(key, form)):
            return self._after_decision(key)
        history = self.cases.history(key, by=by, cursor=request.args.get("cursor") or None)
        url = self.case_url(case)
        links = self._link_labels(case)
        display = CaseDisplay(case_type, case, history["items"], url, self.context, links)
        extra_rows = case_type.detail_rows if case.has_content else None
        variables: dict[str, Any] = {
            "title": format_title(case_type, case),
            "back": (self.url, t(*self._title)),
            "symbol": self._symbol,
            "case_type": case_type,
            "case": case,
            "url": url,
            "state": format_state(case_type, case, self.context),
            "tone": stage_tone(case_type, case, self.context),
            "display": display,
            "lead": display.lead(),
            "details": display.details(),
            "extra_rows": extra_rows(case, self.context) if extra_rows else (),
            "permissions": permissions,
            "author_id": by.volunteer_id if case.access is Access.CONTENT else "",
            "form": form,
            "current_time": self.context.clock(),
        }
        variables |= self._history_context(key, display, history)
        variables |= self._decision_context(case, permissions, unmet)
        variables |= self.detail_context(case)
        return show(self.detail_template, status=form.status, **variables)

    def _history_context(
        self, key: str, display: CaseDisplay, history: HistoryPage
    ) -> dict[str, Any]:
        """Return the template's variables for the timeline and the attachments."""
        case = display.case
        is_first_page = not request.args.get("cursor")
        linked = self.linked_events(case) if case.has_content and is_first_page else LinkedEvents()
        timeline = Timeline(display)
        return {
            "timeline": timeline.items(
                linked.events, is_first_page=is_first_page, is_last_page=not history["next_cursor"]
            ),
            "timeline_links": linked.links,
            "attachments": timeline.attachments(self._file_entries(key, case, history)),
            "next_cursor": history["next_cursor"],
        }

    def _decision_context(
        self, case: CaseView, permissions: Permissions, unmet: Mapping[str, Sequence[Unmet]]
    ) -> dict[str, Any]:
        """Return the template's variables for the header and the decision form."""
        case_type = self.case_type
        allowed = self._verdicts(permissions)
        offered = {
            verdict: transition
            for verdict, transition in allowed.items()
            if not is_blocked(unmet.get(transition.name, ()))
        }
        # A case without a timeline is decided in a form on this page, if the decision has inputs
        # or the type has a review queue. Otherwise the decisions are actions in the page's header.
        without_defaults = [step for step in offered.values() if not step.defaults]
        inputs = [] if case_type.has_timeline else merged_inputs(without_defaults)
        has_decision_form = not case_type.has_timeline and bool(inputs or case_type.review_queue)
        in_form = offered if has_decision_form else {}
        in_header = {} if has_decision_form else offered
        obstacle = None if allowed else permissions.obstacle  # why the reader cannot decide
        left_behind = warn_of_children(case_type, case, self.context)
        state = case_type.state_of(case)
        taken = (step.name for step in case_type.transitions if step.target == state)
        return {
            "header": self._header(case, permissions, in_header, left_behind),
            "unmet_conditions": distinct(unmet.values()),
            "left_behind": distinct(left_behind.get(name, ()) for name in taken),
            "obstacle": obstacle.text(language()) if obstacle else "",
            "transitions": [*offered.values()],
            "verdicts": [(verdict, t(item.zh, item.en)) for verdict, item in in_form.items()],
            "controls": self.forms.controls(inputs, self._policy.read_role),
        }

    def download(self, key: str, attachment_id: str) -> Response:
        file = self.cases.attachment(key, attachment_id, by=current())
        return attachment_response(file, attachment_id, confidential=self.case_type.confidential)

    def _header(
        self,
        case: CaseView,
        permissions: Permissions,
        verdicts: Mapping[str, Transition],
        left_behind: Mapping[str, Sequence[Unmet]],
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
            warnings = left_behind.get(transition.name, ())
            action = action._replace(confirmation=self._confirmation(case, transition, warnings))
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

    def _confirmation(
        self, case: CaseView, transition: Transition, warnings: Sequence[Unmet]
    ) -> Confirmation | None:
        """Return what a transition's button must show first, if anything."""
        defaults = transition.defaults(case, self.context) if transition.defaults else {}
        if not (defaults or warnings):
            return None
        # Every input that is shown is prefilled, so it is not called optional.
        inputs = [
            replace(field, required=True) for field in transition.inputs if field.name in defaults
        ]
        texts = [warning.reason.text(language()) for warning in warnings]
        return Confirmation(texts, Form(defaults), self.forms.controls(inputs))

    def _file_entries(self, key: str, case: CaseView, page: HistoryPage) -> list[HistoryEntry]:
        """Return history entries that include all the files, however long the history is."""
        names = [
            transition.name
            for transition in self.case_type.transitions
            if any(field.kind == "file" for field in transition.inputs)
        ]
        if not (names and case.has_content):
            return []
        if page["next_cursor"] or request.args.get("cursor"):
            return self.cases.whole_history(key, by=current(), transitions=names)
        return page["items"]

    def _with_revealed_field(self, key: str, case: CaseView, name: str) -> CaseView:
        value = self.cases.reveal(key, name, by=current())
        [field] = [field for field in self.case_type.fields if field.name == name]
        return CaseView({**case, field.stored_name: value}, case.access, {*case.masked} - {name})

    def _verdicts(self, permissions: Permissions) -> dict[str, Transition]:
        """Return the transitions that the user may apply, by verdict."""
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
