"""Reconcile a new batch's statements with those of earlier batches about the same shifts."""

from collections.abc import Sequence

from services.activities.past.back_entries.domain.records import Statement


def keep_first_status(statements: Sequence[Statement], earlier: Sequence[Statement]) -> None:
    """Make each statement return to the status from before any batch, not to an earlier batch's."""
    first_statuses = {
        (statement["shift_id"], statement["volunteer_id"]): statement["was"]
        for statement in earlier
        if statement["state"] == "approved" and "was" in statement
    }
    for statement in statements:
        if "was" in statement:
            statement["was"] = first_statuses.get(
                (statement["shift_id"], statement["volunteer_id"]), statement["was"]
            )


def list_superseded(earlier: Sequence[Statement], statements: Sequence[Statement]) -> list[str]:
    """Return the ids of the statements that these replace.

    Those are the same person's statements that were not approved, and whatever a returned batch
    left in the form for the same shifts. An approved statement stays, because its batch can still
    be reversed.
    """
    seats = {(statement["shift_id"], statement["volunteer_id"]) for statement in statements}
    shift_ids = {statement["shift_id"] for statement in statements}
    ids = []
    for statement in earlier:
        is_same_seat = (statement["shift_id"], statement["volunteer_id"]) in seats
        is_leftover = statement["state"] == "returned" and statement["shift_id"] in shift_ids
        if (is_same_seat and statement["state"] != "approved") or is_leftover:
            ids.append(statement["_id"])
    return ids
