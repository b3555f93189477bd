"""Cases: records with a form, a workflow and an access policy, declared as data.

A ``CaseType`` declares the fields, states, transitions and policy::

    REASON = CaseField(name="reason", zh="理由", en="reason", minimum=2, maximum=500)

    def record_lending(change: CaseChange) -> None:
        change.record["lent_on"] = change.today.isoformat()

    LOANS = CaseType(
        "loan",
        ("物资借用", "Loans"),
        "loans",
        fields=(
            CaseField(name="title", zh="物资", en="item", minimum=1, maximum=100),
            CaseField(name="organisation_id", zh="借用单位", en="borrower", kind="organisation"),
            CaseField(name="until", zh="归还日期", en="return date", kind="date"),
        ),
        states={
            "open": ("待审核", "Pending"),
            "lent": ("已借出", "Lent"),
            "rejected": ("已驳回", "Rejected"),
        },
        transitions=(
            Transition(
                "lend", "借出", "Lend",
                target="lent", barred=NOT_THE_CREATOR, on_apply=record_lending,
            ),
            Transition("reject", "驳回", "Reject", target="rejected", inputs=(REASON,)),
            NOTE,
        ),
        policy=RolePolicy(create_role="organiser", read_role="organiser"),
        layout=Layout(columns=("title", "organisation_id", "until", "status"), lead=("until",)),
    )

``routes(LOANS, context, "loans")`` builds its API and ``pages(LOANS, context, "loans")`` its pages.
Add ``case_indexes("organisation_id")`` to the service's format under the collection's name, and
that name to its ``OUTBOXES``. Other code reads and writes through ``CaseRepository``.

A ``confidential`` type needs a ``Policy`` of its own, which starts by denying everything. Its free
text is encrypted with a key per case, and reads are logged. A complete example is in
tests/integration/registers/confidential_cases/consultations.py.

Terms:

- A *principal* is whoever acts: a signed-in person, ANONYMOUS, or SYSTEM, which skips the policy.
- A *document* is a case as stored, a *record* is its decrypted form, and a *view* has only the
  values that one principal may see. A *masked* value is shown as 李** until it is revealed.
- A transition's *summary* is the key of the record that holds its latest use, such as
  ``"rejected": {"by": …, "at": …, "reason": …}``. Encrypted inputs are only in the history.
- A *verdict*, such as "rejected", selects among transitions that share a form or a route.
- A *blind index* holds keyed hashes, by which encrypted values can be looked up.
- A *locked* case awaits destruction, and gives everybody access to its metadata at most.
- A *fact* is a dated number that a confidential case contributes to statistics.

declaring    case_type, fields, transitions, deadlines, policy, layout, changes, custom_fields,
             children, dating, indexes
using        repository, principals, views, refusals, facts, retention
internals    authoriser, permissions, disclosure, writer, write_checks, retries, storage,
             encryption, attachments, events, past
API          routes, schemas, schema_fields
pages        pages (which joins base_pages, list_page, detail_page, form_pages and
             confidential_pages), forms, tables, header, action_pages
formatting   display, dates, names, detail_rows, timeline
"""

from shared.cases.attachments import File
from shared.cases.case_type import CaseLink, CaseType, DetailRow, PageAction
from shared.cases.changes import CaseChange
from shared.cases.children import AboutChildren, Children
from shared.cases.context import Record
from shared.cases.dating import Dating
from shared.cases.deadlines import Deadline, calendar_days, minutes, working_days
from shared.cases.facts import Fact
from shared.cases.fields import CaseField, Sensitivity
from shared.cases.indexes import case_indexes
from shared.cases.layout import Cell, FormGroup, Layout, ListColumn, TimelineEvent
from shared.cases.policy import Access, AccessRules, Caller, OrganisationFields, Policy, RolePolicy
from shared.cases.principals import ANONYMOUS, SYSTEM, Anonymous, Principal
from shared.cases.repository import CaseRepository
from shared.cases.retention import Retention
from shared.cases.transitions import ATTACH, NOT_THE_CREATOR, NOTE, Transition
from shared.cases.views import CasePage, CaseView

__all__ = [
    "ANONYMOUS",
    "ATTACH",
    "NOTE",
    "NOT_THE_CREATOR",
    "SYSTEM",
    "AboutChildren",
    "Access",
    "AccessRules",
    "Anonymous",
    "Caller",
    "CaseChange",
    "CaseField",
    "CaseLink",
    "CasePage",
    "CaseRepository",
    "CaseType",
    "CaseView",
    "Cell",
    "Children",
    "Dating",
    "Deadline",
    "DetailRow",
    "Fact",
    "File",
    "FormGroup",
    "Layout",
    "ListColumn",
    "OrganisationFields",
    "PageAction",
    "Policy",
    "Principal",
    "Record",
    "Retention",
    "RolePolicy",
    "Sensitivity",
    "TimelineEvent",
    "Transition",
    "calendar_days",
    "case_indexes",
    "minutes",
    "working_days",
]
