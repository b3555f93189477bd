"""Export hours, training and honours as tables that another installation can import.

Imports use the same spreadsheet columns.
"""

import json
from collections.abc import Iterator, Mapping, Sequence
from itertools import islice

from services.hours.context import Context
from services.hours.moving.store import list_active_credits
from services.hours.recognition.store import Records
from shared.contracts.volunteer_fields import ERASED_NAME
from shared.exports.archive import Cells, ExportTable, without
from shared.exports.exporter import Exporter, ExportScope
from shared.imports.columns import OWN_SOURCE, CellUnreadable, Column, parse_hours, text_up_to
from shared.imports.dates import parse_date
from shared.imports.people import PERSON_COLUMNS

_MAX_TRAINING_HOURS = 1000
_FULL_DATE = ("须写到日。", "A full date.")

_PEOPLE_PER_QUERY = 200
_HOURS_PER_FILE = 50_000
_MINUTES_PER_DAY = 24 * 60


def _parse_minutes(text: str, _formats: Sequence[str] = ()) -> int:
    minutes = round(parse_hours(text) * 60)
    if not 0 < minutes <= _MAX_TRAINING_HOURS * 60:
        raise CellUnreadable(
            zh=f"1分钟至{_MAX_TRAINING_HOURS}小时", en=f"1 minute to {_MAX_TRAINING_HOURS:,} hours"
        )
    return minutes


HONOUR_COLUMNS = (
    *PERSON_COLUMNS,
    Column(
        "title",
        "荣誉名称",
        "Honour",
        "",
        "",
        required=True,
        parse=text_up_to(100),
        same_for_all=True,
        example="最美志愿者",
        also=("荣誉", "荣誉称号", "所获荣誉", "奖项", "奖项名称", "名称"),
    ),
    Column(
        "date",
        "授予日期",
        "Date",
        *_FULL_DATE,
        required=True,
        parse=parse_date,
        same_for_all=True,
        example="2019-03-08",
        also=("日期", "时间", "获奖时间", "获奖日期", "表彰时间", "授予时间"),
    ),
    Column(
        "unit",
        "授予单位",
        "Awarded by",
        "",
        "",
        required=True,
        parse=text_up_to(100),
        same_for_all=True,
        example="县妇联",
        also=("颁发单位", "表彰单位", "颁奖单位"),
    ),
    Column(
        "level",
        "级别",
        "Level",
        "可不填。",
        "Optional.",
        same_for_all=True,
        also=("荣誉级别", "获奖级别"),
        choices={
            "village": ("村级", "Village", "村", "社区级"),
            "town": ("镇级", "Town", "镇", "乡级", "乡镇级", "街道级"),
            "county": ("县级", "County", "县", "区", "区级", "区县级"),
            "city": ("市级", "City", "市", "地市级"),
            "province": ("省级", "Province", "省", "省部级"),
            "nation": ("国家级", "National", "国家", "全国"),
        },
    ),
)
TRAINING_COLUMNS = (
    *PERSON_COLUMNS,
    Column(
        "title",
        "培训名称",
        "Training",
        "",
        "",
        required=True,
        parse=text_up_to(100),
        same_for_all=True,
        example="应急救护",
        also=("培训", "培训主题", "培训项目", "课程", "课程名称", "名称"),
    ),
    Column(
        "date",
        "培训日期",
        "Date",
        *_FULL_DATE,
        required=True,
        parse=parse_date,
        same_for_all=True,
        example="2019-03-08",
        also=("日期", "培训时间", "结业日期"),
    ),
    Column(
        "minutes",
        "培训时长",
        "Hours",
        "小时数，或写作 90分钟。",
        "Hours, or minutes as in 90 min.",
        required=True,
        parse=_parse_minutes,
        same_for_all=True,
        example="2.5",
        also=("时长", "Duration"),
    ),
    Column(
        "unit",
        "举办单位",
        "Provider",
        "",
        "",
        required=True,
        parse=text_up_to(100),
        same_for_all=True,
        example="县红十字会",
        also=("培训单位", "主办单位", "组织单位", "培训机构"),
    ),
    Column(
        "content",
        "培训内容",
        "Content",
        "可不填。",
        "Optional.",
        parse=text_up_to(2000),
        also=("内容",),
    ),
)
_HOURS_COLUMNS = [
    Column(*names, "", "")
    for names in (
        ("number", "志愿者编号", "Volunteer number"),
        ("name", "姓名", "Name"),
        ("date", "服务日期", "Date"),
        ("title", "活动名称", "Activity"),
        ("service", "服务时长", "Hours"),
        ("honorary", "荣誉时数", "Honorary hours"),
        ("source", "来源", "Source"),
        ("record", "记录编号", "Record ID"),
    )
]


def record_key(record: Mapping[str, object]) -> str:
    """Return the key by which an import recognises an honour or training record."""
    return json.dumps([record[name] for name in ("volunteer_id", "title", "date", "unit")])


def build_exporter(context: Context) -> Exporter:
    store = context.store

    def tables(scope: ExportScope) -> Iterator[ExportTable]:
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
                without(columns, "phone", "identity_number"),
                _records(records, scope, context),
            )

    return Exporter(
        "hours",
        tables,
        store.copies.organisation,
        store.copies.person,
        store.database,
        context.clock,
    )


def _batches(scope: ExportScope, context: Context) -> Iterator[dict[str, Cells]]:
    """Yield the name and number of the people in scope, by id."""
    people = (row for row in context.store.people.within(scope.path) if row["name"] != ERASED_NAME)
    while batch := list(islice(people, _PEOPLE_PER_QUERY)):
        yield {row["_id"]: {"name": row["name"], "number": row["number"]} for row in batch}


def _hours(people: dict[str, Cells], scope: ExportScope, context: Context) -> list[Cells]:
    """List a row for each unreversed ledger entry, so that the rows add up to each total."""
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
    hosts = store.copies.organisations({journal["organisation_id"] for journal in journals})
    for journal in journals:
        if minutes := journal["lines"][0]["minutes"]:
            day = journal["check_in_at"].astimezone(context.zone)
            rows.append(
                {
                    **people[journal["volunteer_id"]],
                    "date": f"{day:%Y-%m}" if minutes > _MINUTES_PER_DAY else day.date(),
                    "title": journal["activity_title"],
                    "service": _duration(minutes),
                    "source": hosts.get(journal["organisation_id"], {}).get("name", OWN_SOURCE),
                    "record": journal["_id"],
                }
            )
    return sorted(rows, key=lambda row: str(row["number"]))


def _records(records: Records, scope: ExportScope, context: Context) -> Iterator[Cells]:
    """Yield a row for each honour or training record that is not revoked.

    A record that two merged profiles both had is listed once, since an import refuses repeats.
    """
    for people in _batches(scope, context):
        valid = (row for row in records.of_volunteers(people) if not row.get("revoked"))
        for record in {record_key(row): row for row in valid}.values():
            duration = _duration(record.get("minutes", 0))
            yield {**record, **people[record["volunteer_id"]], "minutes": duration}


def _duration(minutes: int) -> float:
    """Convert to hours, with enough decimals to give back the same minutes."""
    return round(minutes / 60, 4)
