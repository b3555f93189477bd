"""Find the generated pages of an application that would fall back to a dump of fields."""

from inspect import unwrap

from flask import Flask

from shared.cases.pages import CasePages

MAX_UNGROUPED_FIELDS = 9
COMPUTED_LEADS = ("/desk/pairings",)
"""The pages whose ``detail_context`` supplies the lead."""
FACTS_ONLY = ("/desk/committee-terms", "/desk/members", "/desk/screenings")
"""The records of a few facts, which have no need, problem or progress to lead with."""


def missing_declarations(app: Flask) -> list[str]:
    owners = {getattr(unwrap(view), "__self__", None) for view in app.view_functions.values()}
    generated = [owner for owner in owners if isinstance(owner, CasePages)]
    assert generated
    missing = []
    for pages in generated:
        layout, page_class = pages.case_type.layout, type(pages)
        is_short = len(pages.case_type.input_fields) <= MAX_UNGROUPED_FIELDS
        has_own_form = pages.form_template != CasePages.form_template
        has_own_page = pages.detail_template != CasePages.detail_template
        blocks = app.jinja_env.get_template(pages.detail_template).blocks
        declared = {
            "columns": layout.columns or page_class.list_page is not CasePages.list_page,
            "lead": layout.lead
            or pages.url in COMPUTED_LEADS + FACTS_ONLY
            or (has_own_page and "lead" in blocks),
            "form groups": layout.form_groups or is_short or has_own_form,
        }
        missing += [f"{pages.url}: {name}" for name, value in declared.items() if not value]
    return sorted(missing)
