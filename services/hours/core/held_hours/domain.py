"""Describe self-approved hours for the anomaly (a finding) under which they are reviewed."""

from dataclasses import dataclass

from services.hours.core.ledger.domain.witnesses import ApprovedRecord

OWN_APPROVAL = "own_approval"
"""The kind of anomaly that a merge of profiles raises. Unlike the others, it holds hours back."""


def own_approval_base(record: ApprovedRecord) -> str:
    """Return the ``base`` of a record's findings, by whose prefix a profile's can be listed."""
    return f"{OWN_APPROVAL}:{record.origin_id}:{record.record_id}"


@dataclass(slots=True)
class HeldRecord:
    """The self-approved hours that a colleague is asked to confirm."""

    organisation_id: str
    title: str  # the activity's, or the import's source
    minutes: int = 0
    balance: int = 0  # time credits from an earlier time bank, in minutes
    journal_id: str | None = None  # a back-entry's

    @property
    def source(self) -> str:
        if self.journal_id:
            return "back_entry"
        if not self.balance:
            return "import"
        return "import_and_balance" if self.minutes else "balance"
