"""Write and read the columns with which Move out carries an activity's settings.

Move out (数据迁出) exports an organisation's data for another installation to import. Teams and
venues are written by name, and looked up again there. The headings start with 设置 ("Setting"),
so that they never match a column of an office's own spreadsheet.
"""

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from datetime import date, datetime, tzinfo
from functools import cache
from typing import Any

from services.activities.core.programme.domain.case_links import PLACE
from services.activities.core.programme.domain.charge import charge_holder_id
from services.activities.core.programme.domain.courses import DEFAULT_TERMS
from services.activities.core.programme.domain.records import Activity, SignUpQuestion
from services.activities.core.sign_ups.domain import agreements
from services.activities.core.sign_ups.domain.questions import MAX_OPTIONS, MAX_QUESTIONS, get_form
from services.activities.core.sign_ups.operations.form import build_questions
from services.activities.store import Store
from services.activities.workspace.import_export.domain.rows import (
    TEXT_COLUMNS,
    Values,
    common_value,
)
from shared.contracts.activity_fields import FIELDS, FIELDS_BY_NAME
from shared.exports.archive import Cells, format_list, format_person
from shared.fields import Words
from shared.imports.columns import (
    CellUnreadable,
    Column,
    Parse,
    count_between,
    parse_list,
    parse_yes_no,
    text_up_to,
)
from shared.imports.organisations import OrganisationNames
from shared.imports.people import find_named
from shared.people.directory import Directory
from shared.refusal import Invalid
from shared.replicas.records import OrganisationReplica

MOVE_OUT_HELP = (
    "“数据迁出”的文件带有此列，无需手填。",
    "Move out fills this in. You can leave it blank.",
)
_PREFIX = "setting_"
_REQUIRED = "必答"
_OPTIONAL = "选答"
# The fields whose column is built from their declaration. The other kinds are ids or nested values.
_DECLARED = {
    field.name: field
    for field in FIELDS
    if field.kind in ("prose", "text", "texts", "number", "minutes", "yes", "choice", "moment")
    and field.name not in TEXT_COLUMNS
}
# Released files have these first. Any other field's column comes last, so that no column moves.
_LEADING = (
    *("bodily_risk", "insurance", "bring", "mode", "opens_at", "closes_at", "withdrawal_minutes"),
    *("minimum_age", "maximum_age", "qualifications"),
)
_TRAILING = ("co_hosts", *(name for name in _DECLARED if name not in (*_LEADING, "co_hosts")))
# A heading that must state the unit, which the field's name lacks.
_HEADINGS = {"withdrawal_minutes": ("提前多少分钟停止取消报名", "minutes of notice to cancel")}


class NotMovedIn(Invalid):
    zh = "所选组织内没有“{name}”。请先导入服务队和阵地，或清空此单元格。"
    en = (
        "The selected organisation has no “{name}”. Import the teams and venues first, or clear "
        "this cell."
    )


def _texts(most: int, longest: int) -> Parse:
    """Build a parser for a list of up to ``most`` texts, each of up to ``longest`` characters."""

    def parse(text: str, _formats: Sequence[str]) -> list[str]:
        items = parse_list(text)
        if len(items) > most or any(len(item) > longest for item in items):
            raise CellUnreadable(
                zh=f"最多{most}项，每项不超过{longest}个字",
                en=f"up to {most} items of up to {longest} characters",
            )
        return items

    return parse


def _parse_moment(text: str, _formats: Sequence[str] = ()) -> datetime:
    try:
        return datetime.fromisoformat(text)
    except ValueError:
        raise CellUnreadable(
            zh="日期和时间，如 2027-03-01 09:00", en="a date and time such as 2027-03-01 09:00"
        ) from None


def _format_question(question: SignUpQuestion) -> str:
    prefix = _REQUIRED if question["required"] else _OPTIONAL
    return f"{prefix}：{format_list([question['text'], *question['options']])}"


def _parse_questions(text: str, _formats: Sequence[str] = ()) -> list[SignUpQuestion]:
    """Parse a line per question, such as "必答：衣服尺码、大、小" for one with two options."""
    rows: list[dict[str, object]] = []
    for line in text.split("\n"):
        prefix, _, rest = line.partition("：")
        items = _texts(MAX_OPTIONS + 1, 100)(rest, ())
        if prefix not in (_REQUIRED, _OPTIONAL) or not items or len(rows) == MAX_QUESTIONS:
            raise CellUnreadable(
                zh=f"最多{MAX_QUESTIONS}行，如 必答：衣服尺码、大、小",
                en=f"up to {MAX_QUESTIONS} lines such as 必答：Shirt size、large、small",
            )
        wording = {"text": items[0], "options": items[1:], "required": prefix == _REQUIRED}
        rows.append(wording | {"question_id": None, "option_ids": []})
    # Against an empty form, every question and option gets a new id, derived from its text.
    return build_questions(rows, get_form({}))


def _column(name: str, words: Words | None = None, **options: Any) -> Column:
    """Define a setting's column. ``words`` are its labels, by default those of the field."""
    zh, en = words or (FIELDS_BY_NAME[name].zh, FIELDS_BY_NAME[name].en)
    return Column(
        _PREFIX + name, f"设置-{zh}", f"Setting - {en}", *MOVE_OUT_HELP, listed=False, **options
    )


def _declared_column(name: str) -> Column:
    """Build the column that accepts what the field's declaration allows."""
    field = _DECLARED[name]
    if field.kind == "choice":
        return _column(name, choices=field.choices)
    parsers: dict[str, Parse] = {
        "prose": text_up_to(field.maximum),
        "text": text_up_to(field.maximum),
        "texts": _texts(field.maximum, field.longest),
        "number": count_between(field.minimum, field.maximum),
        "minutes": count_between(field.minimum, field.maximum),
        "yes": parse_yes_no,
        "moment": _parse_moment,
    }
    return _column(name, _HEADINGS.get(name), parse=parsers[field.kind])


SETTING_COLUMNS = (
    _column("person_in_charge_id", parse=text_up_to(300), default=("上传者", "the uploader")),
    *map(_declared_column, _LEADING),
    _column("team_ids", parse=_texts(FIELDS_BY_NAME["team_ids"].maximum, 1000)),
    _column("place_id", parse=text_up_to(1000)),
    _column("location", ("允许定位签到", "check-in by location"), parse=parse_yes_no),
    _column("radius", ("签到半径米数", "check-in radius in metres"), parse=count_between(20, 5000)),
    _column("qualification", ("课程授予的资格", "qualification awarded"), parse=text_up_to(50)),
    _column(
        "share", ("结业所需到课百分比", "percentage needed to pass"), parse=count_between(1, 100)
    ),
    _column("months", ("资格有效月数", "months of validity"), parse=count_between(1, 600)),
    _column("questions", ("报名问题", "sign-up questions"), parse=_parse_questions),
    _column(
        "agreement", ("服务协议", "service agreement"), parse=text_up_to(agreements.MAX_LENGTH)
    ),
    _column(
        "emergency_contact",
        ("紧急联系人", "emergency contact"),
        choices={
            "off": ("不询问", "not asked"),
            "optional": ("选填", "optional"),
            "required": ("必填", "required"),
        },
    ),
    *map(_declared_column, _TRAILING),
    _column("is_joining_off", ("关闭现场加入", "no joining at the door"), parse=parse_yes_no),
)


class _Labels:
    """The names of teams or venues, with their organisation's where several share one."""

    def __init__(self, records: Iterable[tuple[str, str, str]]) -> None:
        """Index the records by "name" and "organisation/name", where that text is unique.

        ``records`` are (id, name, organisation's label).
        """
        texts = {key: (name, f"{organisation}/{name}") for key, name, organisation in records}
        uses = Counter(text for forms in texts.values() for text in forms)
        unique = [(text, key) for key, forms in texts.items() for text in forms if uses[text] == 1]
        self._ids = dict(unique)
        self.by_id = {key: text for text, key in reversed(unique)}  # the short form wins

    def find(self, text: str, field: str) -> str:
        if text not in self._ids:
            raise NotMovedIn(field=_PREFIX + field, name=text)
        return self._ids[text]


class SettingCells:
    """The converter between settings and cells, for one export or import of an organisation.

    A person, team or venue outside that organisation is not exported.
    """

    def __init__(
        self, store: Store, names: OrganisationNames[OrganisationReplica], path: str, today: date
    ) -> None:
        self._find_person = cache(store.people.get)
        self._directory = Directory(store.people.rows, [path], today)
        # A limit of 0 loads all. The "" is a team leader's id: nobody's own teams are added.
        self._teams = _Labels(
            (team["_id"], team["name"], names.label(team["organisation_path"]))
            for team in store.replicas.teams_within([path], "")
        )
        self._venues = _Labels(
            (venue["_id"], venue["title"], names.label(venue["organisation_path"]))
            for venue in store.replicas.open_cases(PLACE, [path], below=True)
            if venue["organisation_path"].startswith(path)
        )

    def write(self, activity: Activity, zone: tzinfo) -> Cells:
        stored: Mapping[str, Any] = activity
        form = get_form(activity)
        teams = self._teams.by_id
        # Naming someone whose charge has ended would put her in charge again after the move.
        in_charge_id = charge_holder_id(activity)
        person = self._find_person(in_charge_id) if in_charge_id else None
        cells = {
            **{name: _format_value(stored.get(name), zone) for name in _DECLARED},
            # These fill the columns location and radius, and qualification, share and months.
            **activity["check_in"],
            **(activity.get("course") or {}),
            "team_ids": [teams[key] for key in activity["team_ids"] if key in teams],
            "place_id": self._venues.by_id.get(activity.get("place_id") or ""),
            "questions": "\n".join(map(_format_question, form["questions"])),
            "emergency_contact": form["emergency_contact"],
            "agreement": agreements.get_text(activity),
            "is_joining_off": activity.get("is_joining_off") or None,
        }
        if person and person["status"] == "active" and self._directory.is_in_scope(dict(person)):
            cells["person_in_charge_id"] = format_person(person)
        return {_PREFIX + name: value for name, value in cells.items()}

    def read(self, rows: Sequence[Values], zone: tzinfo) -> dict[str, Any]:
        """Return the settings that the rows give. Raises RowsDiffer, NotMovedIn, PersonNotFound."""
        given = {
            column.name.removeprefix(_PREFIX): value
            for column in SETTING_COLUMNS
            if (value := common_value(rows, column.name)) is not None
        }
        fields = {name: _with_zone(given[name], zone) for name in _DECLARED if name in given}
        if text := given.get("person_in_charge_id"):
            person = find_named(text, f"{_PREFIX}person_in_charge_id", self._directory)
            fields["person_in_charge_id"] = person["_id"]
        if labels := given.get("team_ids"):
            fields["team_ids"] = [self._teams.find(label, "team_ids") for label in labels]
        if label := given.get("place_id"):
            fields["place_id"] = self._venues.find(label, "place_id")
        if given.get("location") or "radius" in given:
            location = given.get("location", False)
            radius = given.get("radius")
            fields["check_in"] = {"location": location, "radius": radius}
        # Any one of a course's terms (qualification, share, months) brings defaults for the rest.
        if given.keys() & DEFAULT_TERMS.keys():
            fields["course"] = {
                name: given.get(name, DEFAULT_TERMS[name]) for name in DEFAULT_TERMS
            }
        if given.get("is_joining_off"):
            fields["is_joining_off"] = True
        if text := given.get("agreement"):
            # The list has one text per version. Only the current one moves, as version 1.
            fields["agreements"] = [text]
        questions = given.get("questions", [])
        contact = given.get("emergency_contact", "off")
        if questions or contact != "off":
            fields["sign_up_form"] = {"questions": questions, "emergency_contact": contact}
        return fields


def _format_value(value: Any, zone: tzinfo) -> Any:
    """Write a moment as local time. The export formats all other values itself."""
    if isinstance(value, datetime):
        return f"{value.astimezone(zone):%Y-%m-%d %H:%M:%S}".removesuffix(":00")
    return value


def _with_zone(value: Any, zone: tzinfo) -> Any:
    """Read a moment without an offset as local time. Other values stay as they are."""
    if isinstance(value, datetime) and value.tzinfo is None:
        return value.replace(tzinfo=zone)
    return value
