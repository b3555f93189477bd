"""Export hours, time credits, training and honours as tables that another installation can import.

Imports use the same spreadsheet columns.

A journal's first line has the volunteer's minutes. Its ``day`` is the shift's start on the day
attended, in minutes since 1970. A row (``Cells``) maps column names to values.
"""

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from functools import partial
from itertools import islice

from services.hours.benefits.recognition.domain import is_counted
from services.hours.benefits.recognition.store import Records
from services.hours.context import Context
from services.hours.core.ledger.domain.journal_types import Journal
from services.hours.core.ledger.domain.journals import minutes_of
from services.hours.core.ledger.domain.merges import origin_of
from services.hours.core.time_credits.domain.income import Income
from services.hours.core.time_credits.domain.journals import volunteer_wallet
from services.hours.workspace.import_export.domain import content_of
from services.hours.workspace.import_export.operations.columns import (
    HONOUR_COLUMNS,
    TRAINING_COLUMNS,
)
from services.hours.workspace.import_export.operations.rules import export_rules
from services.hours.workspace.import_export.store import list_active_credits
from shared.contracts.volunteer_fields import ERASED_NAME
from shared.exports.archive import Cells, ExportFile, ExportTable, without
from shared.exports.counts import RecordCounter
from shared.exports.exporter import Exporter, ExportScope
from shared.imports.columns import OWN_SOURCE, Column
from shared.imports.json_cells import format_json
from shared.pages import Bilingual

_PEOPLE_PER_QUERY = 200
_HOURS_PER_FILE = 50_000
_MINUTES_PER_DAY = 24 * 60
_HOURS_COLUMNS = (
    Column("number", "志愿者编号", "Volunteer number"),
    Column("name", "姓名", "Name"),
    Column("date", "服务日期", "Date"),
    Column("title", "活动名称", "Activity"),
    Column("service", "服务时长", "Hours"),
    Column("honorary", "荣誉时数", "Honorary hours"),
    Column("source", "来源", "Source"),
    Column("record", "记录编号", "Record ID"),
    Column("wallet", "迁出时的时间币", "Time credits at Move out"),
    Column("wallet_months", "迁出时的时间币账龄", "Age of credits at Move out"),
    Column("frozen_for", "迁出时的冻结理由", "Frozen at Move out because"),
)


def build_exporter(context: Context) -> Exporter:
    store = context.store

    def tables(scope: ExportScope) -> Iterator[ExportTable | ExportFile]:
        yield from export_rules(scope, context)
        rows = (
            row for people in _batches(scope, context) for row in _hours(people, scope, context)
        )
        yield ExportTable("hours", _HOURS_COLUMNS, rows, max_rows=_HOURS_PER_FILE)
        for records, columns in (
            (store.trainings, TRAINING_COLUMNS),
            (store.honours, HONOUR_COLUMNS),
        ):
            yield ExportTable(
                records.name,
                without(
                    columns, "phone", "identity_number", "organisation", "team", "year", "lessons"
                ),
                _records(records, scope, context),
            )

    def count(records: Records, paths: Sequence[str]) -> int:
        return records.count_recorded_by([row["_id"] for row in store.replicas.outline(paths)])

    trainings = Bilingual("{:,}条培训记录", "{:,} training record[s]")
    honours = Bilingual("{:,}项荣誉", "{:,} honour[s]")
    counters = {
        "trainings": RecordCounter(trainings, partial(count, store.trainings)),
        "honours": RecordCounter(honours, partial(count, store.honours)),
    }
    return Exporter(
        "hours", tables, store.replicas.organisation, store.replicas.person, context, counters
    )


def _batches(scope: ExportScope, context: Context) -> Iterator[dict[str, Cells]]:
    """Yield the name and number of the people in scope, by id."""
    people = (row for row in context.store.people.within(scope.path) if row["name"] != ERASED_NAME)
    while batch := list(islice(people, _PEOPLE_PER_QUERY)):
        yield {row["_id"]: {"name": row["name"], "number": row["number"]} for row in batch}


def _hours(people: dict[str, Cells], scope: ExportScope, context: Context) -> list[Cells]:
    """List a row for each attendance and imported entry, so that they add up to each total.

    The read is written to these people's access logs.
    """
    store = context.store
    store.reads.add(scope.by, list(people), context.clock())
    rows: list[Cells] = [
        {
            **people[journal["volunteer_id"]],
            "date": journal["date"],
            "title": journal["title"],
            "honorary" if journal["honorary"] else "service": _duration(
                journal["lines"][0]["minutes"]
            ),
            "source": journal["source"],
            "record": journal["_id"],
        }
        for journal in store.imported.active(people)
    ]
    journals = list_active_credits(store.database, list(people))
    hosts = store.replicas.organisations({journal["organisation_id"] for journal in journals})
    for attendance in _group_by_attendance(journals):
        journal = attendance[0]
        minutes = sum(map(minutes_of, attendance))
        day = journal["check_in_at"].astimezone(context.zone)
        rows.append(
            {
                **people[journal["volunteer_id"]],
                # More than 24 hours do not fit one day, so such a row is dated by its month.
                "date": f"{day:%Y-%m}" if minutes > _MINUTES_PER_DAY else day.date(),
                "title": journal["activity_title"],
                "service": _duration(minutes),
                "source": hosts.get(journal["organisation_id"], {}).get("name", OWN_SOURCE),
                "record": journal["_id"],
            }
        )
    rows += _wallets(people, context)
    return sorted(rows, key=lambda row: str(row["number"]))


def _wallets(people: dict[str, Cells], context: Context) -> Iterator[Cells]:
    """Yield a row of 0 hours for each wallet that is frozen or has a balance, even a negative.

    The record ID has the volunteer's id, by which this installation knows the balance as its own.
    """
    wallets = context.store.wallets.get_many(map(volunteer_wallet, people))
    funded = [key for key, wallet in wallets.items() if wallet.get("minutes", 0) > 0]
    incomes = context.store.time_credit_journals.load_income(funded, context.zone)
    for volunteer_id, person in people.items():
        wallet = wallets.get(volunteer_wallet(volunteer_id), {})
        frozen_for = wallet.get("frozen", {}).get("reason")
        if wallet.get("minutes") or frozen_for:
            income = incomes.get(wallet["_id"], Income())
            yield {
                **person,
                "service": 0,
                "record": f"{volunteer_id}-wallet",
                "wallet": _duration(wallet["minutes"]),
                "wallet_months": format_json(income.date_balance(wallet["minutes"])),
                "frozen_for": frozen_for,
            }


def _group_by_attendance(journals: Iterable[Journal]) -> list[list[Journal]]:
    """Group the credits that have minutes by volunteer, shift and day.

    An import counts each row as an attendance, so two check-ins at one shift must share a row.
    """
    groups: dict[tuple[str, str, int], list[Journal]] = {}
    for journal in filter(minutes_of, journals):
        key = (journal["volunteer_id"], journal["shift_id"], journal["day"])
        groups.setdefault(key, []).append(journal)
    return list(groups.values())


def _records(records: Records, scope: ExportScope, context: Context) -> Iterator[Cells]:
    """Yield a row for each honour or training record that is not revoked.

    A record that two merged profiles both had is listed once.
    """
    for people in _batches(scope, context):
        valid = (row for row in records.of_volunteers(people) if is_counted(row))
        # Number identical records within the profile that they came from. Two from one profile get
        # 1 and 2 and both stay; one from each of two merged profiles get 1 and collapse.
        counts: Counter[object] = Counter()
        unique = {}
        for record in valid:
            content = content_of(record)
            counts[origin_of(record), content] += 1
            unique[record["volunteer_id"], content, counts[origin_of(record), content]] = record
        for (volunteer_id, _, occurrence), record in unique.items():
            # Despite its key, the column "minutes" is written in hours.
            cells = {"minutes": _duration(record.get("minutes", 0)), "occurrence": occurrence}
            yield {**record, **people[volunteer_id], **cells}


def _duration(minutes: int) -> float:
    """Convert to hours, with enough decimals to give back the same minutes."""
    return round(minutes / 60, 4)
