"""Decide which personal powers are suspended when their holder loses a staff role.

A cadre is paired with families, and invited to advise on cases, because of her job. Nothing records
whether that was the reason, so the loss of a role suspends both until somebody confirms them. What
she had before the job cannot have come with it, and goes on.
"""

from datetime import datetime
from typing import NamedTuple


class Departure(NamedTuple):
    """The loss of a role at ``office_path``, with the paths of the roles that remained."""

    at: datetime
    office_path: str
    remaining_paths: tuple[str, ...]
    job_began_at: datetime | None = None
    """None if that is unknown."""

    def follows(self, first_granted_at: datetime, last_granted_at: datetime) -> bool:
        """Return whether a power that was granted within these times may have come with the job."""
        is_older = self.job_began_at is not None and last_granted_at < self.job_began_at
        return first_granted_at <= self.at and not is_older

    def suspends(self, path: str) -> bool:
        """Return whether it suspends a power over a record of the organisation at ``path``.

        A role that remains in the same office, or in the record's own, keeps the power. Outside
        the office that she leaves, so does a role above either.

        >>> at = datetime.fromisoformat("2027-01-01T00:00:00+00:00")
        >>> promoted = Departure(at, "/county/east/", ("/county/",))
        >>> promoted.suspends("/county/east/village/"), promoted.suspends("/county/west/")
        (True, False)
        >>> Departure(at, "/county/east/", ()).suspends("/county/west/")
        True
        """
        if self.office_path in self.remaining_paths or path in self.remaining_paths:
            return False
        if path.startswith(self.office_path):
            return True
        return not any(row.startswith(self.remaining_paths) for row in (self.office_path, path))
