"""A declarative approval workflow: one person files a record (a case) and another decides it.

A ``Kind`` declares one type of case: its fields, its states and its steps (state transitions)::

    WHY = Field(name="reason", zh="理由", en="reason", least=2, most=500)

    LOAN = Kind(
        "loan",
        ("物资借用", "Loans"),
        "loans",
        fields=(
            Field(name="organisation_id", zh="借用单位", en="organisation", kind="organisation"),
            Field(name="title", zh="物资", en="what", least=1, most=100),
            Field(name="pieces", zh="数量", en="pieces", kind="number", least=1, most=1000),
            Field(name="until", zh="归还日期", en="back by", kind="date"),
        ),
        states={
            "open": ("待审核", "Waiting"),
            "lent": ("已借出", "Lent"),
            "declined": ("未批准", "Declined"),
            "back": ("已归还", "Back"),
        },
        steps=(
            Step("lend", "批准", "Lend it", to="lent", then=tell_lent),
            Step("decline", "不批准", "Decline", to="declined", asks=(WHY,)),
            Step("return", "归还", "It is back", to="back", since=("lent",), role="organiser"),
        ),
        files="organiser",
    )

    def tell_lent(case: Case) -> None:
        case.record["lent_on"] = case.at  # written with the step
        case.tell(ThingLent, loan_id=case.record["_id"], title=case.record["title"])

Build its routes with ``routes(LOAN, context, "loans")``, its pages with ``pages(LOAN, context,
"loans")``, its indexes with ``indexes_by("organisation_id", outbox=True)`` (shared/storage/rows.py)
under the name of its collection, which must also be in the service's ``OUTBOXES``. ``context`` is
the service's: ``clock``, ``zone``, a ``store`` with ``database``, ``transaction`` and ``copies``.

If a kind sets ``lasts``, as venues do, its cases can also be edited. The kind's ``then`` hook runs
on every write, to validate the case and publish its new state.

Nobody can decide a case they filed, unless the step overrides ``never``. Retried commands are
idempotent. A step and all its effects are one transaction.
"""

from shared.cases.kind import HERSELF, Field, Kind, Step
from shared.cases.taking import Case, change, file, take

__all__ = ["HERSELF", "Case", "Field", "Kind", "Step", "change", "file", "take"]
