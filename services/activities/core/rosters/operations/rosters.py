"""Read a page of a roster or export it as CSV or Excel, masking phones and logging the access.

A roster is a filtered list of sign-ups. ``authorise_roster`` returns its ``query``, limited to what
the caller may see, and ``whole_phone(row)``, which says whether that phone is shown unmasked.
``log_roster_access`` takes the output format, the number of rows and the number of unmasked phones.
"""

from collections.abc import Iterator
from dataclasses import replace
from datetime import timedelta

from services.activities.context import Context
from services.activities.core.agreements.operations.acceptance import flag_pending
from services.activities.core.programme.operations import can_manage_activity
from services.activities.core.rosters.store import find_towns
from services.activities.core.sign_ups.domain.roster_rows import (
    COLUMNS,
    RosterRow,
    export_cells,
    serialise_roster_row,
)
from services.activities.core.sign_ups.operations.roster_access import (
    AuthorisedRoster,
    Criteria,
    authorise_roster,
    log_roster_access,
)
from services.activities.core.sign_ups.store.rosters import RosterPeople
from shared.refusal import Conflict
from shared.security.auth import Identity
from shared.spreadsheets import write_csv, write_xlsx
from shared.storage import paging


class RosterPage(paging.CursorPage[RosterRow]):
    counts: dict[str, int] | None  # by status; first page only
    counted_all: bool | None  # False if the counts stopped at 10,000 rows


def read_roster_page(
    criteria: Criteria,
    sort: str,
    cursor: str | None,
    limit: int,
    identity: Identity,
    *,
    context: Context,
) -> RosterPage:
    """Return one page of a roster.

    Raises ChooseRoster if no roster is specified, TailTooLong if a phone search would reveal masked
    digits, and NoSuchRoster, OutOfScope, CursorInvalid.
    """
    access = authorise_roster(criteria, identity, context=context)
    rows, next_cursor = context.store.rosters.page(access.query, sort, cursor, limit)
    guardian_ids = {key for row in rows if (key := row.get("guardian_id"))}
    guardians = context.store.people.get_many(guardian_ids)
    names = {person["_id"]: person["name"] for person in guardians.values()}
    towns = find_towns(context.store.database, {row["volunteer_id"] for row in rows})
    items = []
    for row in flag_pending(rows, context):  # flags who has yet to accept the service agreement
        guardian_name = names.get(row.get("guardian_id") or "")
        item = serialise_roster_row(row, access.whole_phone(row), guardian_name)
        item["town"] = towns.get(row["volunteer_id"], "")
        items.append(item)
    by_status = None
    counted_all = None
    if not cursor:  # only the first page has totals
        by_status, counted_all = context.store.rosters.count_by_status(access.query)
    unmasked_phones = sum(map(access.whole_phone, rows))
    log_roster_access(criteria, access, identity, "page", len(rows), unmasked_phones, context)
    return {
        "items": items,
        "next_cursor": next_cursor,
        "counts": by_status,
        "counted_all": counted_all,
    }


def count_unconfirmed(criteria: Criteria, identity: Identity, *, context: Context) -> int:
    """Count the unconfirmed attendance in a roster's scope, whatever status it filters for."""
    unconfirmed = replace(criteria, statuses=(), presence="unconfirmed")
    access = authorise_roster(unconfirmed, identity, context=context)
    counts, _ = context.store.rosters.count_by_status(access.query)
    return sum(counts.values())


def read_own_people(
    organisation_id: str | None, text: str | None, part: slice, by: Identity, *, context: Context
) -> RosterPeople:
    """Return the volunteers with a place in a shift of the past year or a coming one.

    Without ``organisation_id``, this covers all the caller's organisations. ``part`` selects the
    page. A roster's access rules and access log apply.
    """
    since = context.clock() - timedelta(days=365)
    statuses = ("accepted", "no_show")
    criteria = Criteria(organisation_id=organisation_id, since=since, statuses=statuses, text=text)
    access = authorise_roster(criteria, by, context=context)
    page = context.store.rosters.list_people(access.query, part)
    # The caller manages all these sign-ups, so every phone counts as unmasked.
    log_roster_access(criteria, access, by, "page", len(page.people), len(page.people), context)
    return page


class RosterTooLong(Conflict):
    zh = "名单超过{most}行，请缩小范围（如按场次、时间段或状态）后再导出。"
    en = "The roster has more than {most} rows. Narrow it by shift, period or status."


def export_roster(
    criteria: Criteria, sort: str, form: str, identity: Identity, language: str, *, context: Context
) -> bytes:
    """Return the file; ``form`` is "csv" or "xlsx". Raises RosterTooLong and access errors."""
    access = authorise_roster(criteria, identity, context=context)
    row_count = context.store.rosters.count(access.query, context.settings.export_rows + 1)
    if row_count > context.settings.export_rows:
        raise RosterTooLong(most=context.settings.export_rows)
    counts = _ExportCounts()
    columns = [labels[0 if language == "zh" else 1] for labels in COLUMNS]
    questions = _question_columns(access, identity, context)
    columns += [f"问：{text}" if language == "zh" else f"Q: {text}" for text in questions]
    columns.append("所属镇街" if language == "zh" else "town")  # last, so that no column moves
    table_rows = _export_rows(access, sort, questions, language, counts, context)
    if form == "csv":
        table = write_csv(columns, table_rows)
    else:
        table = write_xlsx(columns, table_rows, "花名册" if language == "zh" else "Roster")
    log_roster_access(criteria, access, identity, form, counts.rows, counts.whole_phones, context)
    return table


def _question_columns(access: AuthorisedRoster, identity: Identity, context: Context) -> list[str]:
    """Return one activity's questions, then removed ones that have answers, for its managers."""
    activity_id = access.query.activity_id
    activity = context.store.activities.get(activity_id) if activity_id else None
    if (
        not activity
        or "sign_up_form" not in activity
        or not can_manage_activity(identity, activity)
    ):
        return []
    current = [question["text"] for question in activity["sign_up_form"]["questions"]]
    return list(dict.fromkeys(current + context.store.rosters.answered_questions(access.query)))


class _ExportCounts:
    """Counts of exported rows and unmasked phone numbers, for the access log."""

    rows = 0
    whole_phones = 0


def _export_rows(
    access: AuthorisedRoster,
    sort: str,
    questions: list[str],
    language: str,
    counts: _ExportCounts,
    context: Context,
) -> Iterator[list[object]]:
    teams = context.store.replicas.teams(context.store.rosters.team_ids(access.query))
    names = {team_id: team["name"] for team_id, team in teams.items()}
    towns = find_towns(context.store.database, context.store.rosters.volunteer_ids(access.query))
    for row in flag_pending(context.store.rosters.all(access.query, sort), context):
        is_unmasked = access.whole_phone(row)
        counts.rows += 1
        counts.whole_phones += is_unmasked
        # An answer is matched by the wording that was answered. Merged profiles may have several.
        answers = [
            " / ".join(
                item["answer"] for item in row.get("answers", ()) if item["question"] == text
            )
            for text in questions
        ]
        cells = export_cells(row, is_unmasked, names, language, context.zone)
        yield [*cells, *answers, towns.get(row["volunteer_id"], "")]
