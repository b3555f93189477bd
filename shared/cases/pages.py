"""Route the generated pages of a case type: its list, its forms and the page of one case.

The routes only require a role somewhere. The repository checks access to each case.
"""

from collections.abc import Callable, Mapping, Sequence
from functools import partial

from flask import Response

from shared.cases.case_type import CaseType
from shared.cases.confidential_pages import ConfidentialPages
from shared.cases.context import CaseContext
from shared.cases.detail_page import DetailPage
from shared.cases.form_pages import FormPages
from shared.cases.list_page import ListPage
from shared.fields import Words
from shared.pages import Pages
from shared.web import allow

_GET = ("GET",)
_POST = ("POST",)
_GET_AND_POST = ("GET", "POST")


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


class CasePages(ListPage, DetailPage, FormPages, ConfidentialPages):
    """The pages at ``url``. To extend them, override methods or templates in a subclass."""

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

        add("", self.list_page, _GET_AND_POST if case_type.number_prefix else _GET)
        # The case's own page takes a POST to reveal a masked field, or else to make a decision.
        has_form = case_type.masked_fields if case_type.has_timeline else self._transitions
        add(case, self.detail_page, _GET_AND_POST if has_form else _GET)
        if self._has_new_page:
            add("/new", self.new_page, _GET_AND_POST, self._policy.create_role)
        if case_type.editable:
            add(f"{case}/change", self.edit_page, _GET_AND_POST, self._policy.create_role)
        if case_type.has_timeline:
            add(f"{case}/history/<int:sequence>", self.correction_page, _GET_AND_POST)
            for transition in self._transitions:
                view = partial(self.transition_page, transition=transition)
                methods = _GET_AND_POST if transition.inputs else _POST
                add(f"{case}/{transition.name}", view, methods, transition.role)
        if case_type.has_attachments:
            add(f"{case}/attachments/<string:attachment_id>", self.download, _GET)
        if case_type.confidential:
            add(f"{case}/request-access", self.access_request_page, _POST)
            add(f"{case}/accesses", self.access_log_page, _GET)
            add(f"{case}/retention", self.retention_page, _GET_AND_POST)
        return blueprint
