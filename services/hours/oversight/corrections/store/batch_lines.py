"""A batch's lines, which are back-entries and the submitter's own correction requests."""

from collections.abc import Iterable

from pymongo.client_session import ClientSession

from services.hours.oversight.corrections.domain.records import Submission
from services.hours.oversight.corrections.store.submissions import Submissions


class BatchLines:
    """Reads a batch's lines from the repositories of both kinds."""

    def __init__(self, repositories: Iterable[Submissions]) -> None:
        self._repositories = [*repositories]

    def load(self, batch_id: str, session: ClientSession | None = None) -> list[Submission]:
        """Return the lines in the order in which they were submitted."""
        lines = [
            line
            for repository in self._repositories
            for line in repository.list_for_batch(batch_id, session)
        ]
        return sorted(lines, key=lambda line: line["position"])
