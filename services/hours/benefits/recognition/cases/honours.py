"""The honours that a volunteer has received (Order 67, article 9)."""

from typing import Any

from services.hours.benefits.recognition.cases.records import (
    DATE_FIELD,
    RECORD_OPTIONS,
    TITLE_FIELD,
    VOLUNTEER_FIELD,
    get_subject,
    record_policy,
    revocation_transitions,
)
from services.hours.benefits.recognition.domain import (
    validate_honour_year,
    validate_record_date,
    year_of_honour,
)
from services.hours.core.ledger.domain.merges import origin_field
from shared.cases import (
    SYSTEM,
    CaseChange,
    CaseField,
    CaseType,
    FormGroup,
    Layout,
    ListColumn,
    Record,
)
from shared.conditions import birth_conditions, require
from shared.contracts.hours_rewards import (
    HonourAwarded,
    HonourRevoked,
)
from shared.parsing.honour_titles import year_in_title
from shared.time.periods import first_day

LEVELS = {
    "village": ("村", "Village"),
    "town": ("镇", "Town"),
    "county": ("县", "County"),
    "city": ("市", "City"),
    "province": ("省", "Province"),
    "nation": ("国家", "National"),
}


def _award(change: CaseChange) -> None:
    """Validate a new honour and publish HonourAwarded.

    Raises OutOfScope, DateImpossible, YearAfterAward, DatedBeforeBirth, AboutOneself,
    NoSuchVolunteer.
    """
    person = get_subject(change, "honours")
    values = change.values
    if change.principal != SYSTEM:  # the system records the results of award rounds
        change.by.must_reach("coordinator", person["organisation_path"])
        validate_record_date(first_day(values["date"]), change.today)
        validate_honour_year(values)
        if not values.get("for_year") and (year := year_in_title(values["title"], values["date"])):
            change.record["for_year"] = year
        require(birth_conditions(person, values["date"], "date"))
    # A round's winner counts where she was nominated, also if she has moved since.
    organisation_id = values.get("organisation_id") or person["organisation_id"]
    organisation = change.context.store.replicas.organisation(organisation_id) or {}
    is_elsewhere = bool(organisation) and organisation_id != person["organisation_id"]
    change.record |= {
        "organisation_id": organisation_id if is_elsewhere else person["organisation_id"],
        "organisation_path": organisation["path"] if is_elsewhere else person["organisation_path"],
        "unit": values["unit"] or organisation.get("name", ""),
    }
    if change.principal != SYSTEM and not is_elsewhere:
        change.record |= _place_before_merger(change)
    change.publish(HonourAwarded, **honour_event_data(change.record))


def _place_before_merger(change: CaseChange) -> Record:
    """File an earlier year's honour, like her hours, under her village if that has merged since."""
    honour = change.record
    year = year_of_honour(honour)
    if year >= change.today.year:
        return {}
    store = change.context.store
    _, *merged_ids = store.replicas.with_predecessors([honour["organisation_id"]])
    if not merged_ids:
        return {}
    volunteer_id = honour["volunteer_id"]
    homes = store.homes.homes_of([volunteer_id], year, change.context.zone)
    if homes.get(volunteer_id) not in merged_ids:
        return {}
    home = store.replicas.known_organisation(homes[volunteer_id])
    if not change.by.reaches("coordinator", home["path"]):
        return {}
    return {"organisation_id": home["_id"], "organisation_path": home["path"]}


def _publish_honour_revoked(change: CaseChange) -> None:
    change.publish(
        HonourRevoked,
        **honour_event_data(change.record),
        reason=change.record["revoked"]["reason"],
    )


def honour_event_data(row: Record) -> dict[str, Any]:
    names = ("volunteer_id", "title", "unit", "date", "organisation_id", "organisation_path")
    data = {"honour_id": row["_id"], **{name: row[name] for name in names}}
    if for_year := row.get("for_year"):
        data["for_year"] = for_year
    return {**data, "level": row.get("level"), **origin_field(row)}


HONOURS: CaseType = CaseType(
    "honour",
    ("已获荣誉", "Honours received"),
    "honours",
    noun=("荣誉", "honour"),
    fields=(
        VOLUNTEER_FIELD,
        TITLE_FIELD,
        DATE_FIELD,
        CaseField(
            name="unit",
            zh="授予单位",
            en="awarded by",
            minimum=1,
            maximum=100,
            required=False,
            blank=None,
            has_default=True,
            hint=("不填则为志愿者所在的组织。", "Leave blank to use the volunteer's organisation."),
        ),
        CaseField(
            name="level",
            zh="级别",
            en="level",
            kind="choice",
            choices=LEVELS,
            required=False,
            blank=None,
            about="The level of the awarding body.",
        ),
        CaseField(
            name="for_year",
            zh="所属年度",
            en="for the year",
            kind="number",
            unit="年",
            minimum=1950,
            maximum=2199,
            required=False,
            blank=None,
            about="The year in which it counts. Defaults to an earlier year that the title names. "
            "If null, that of its date.",
            hint=(
                "表彰以前年度的，请填写该年份，如2026。不填则按名称中的年度，名称中没有的计入授予当年。",
                "If left empty, it counts in the year that its title names, or else of its date.",
            ),
        ),
        CaseField(
            name="commendation_id",
            zh="通报表扬",
            en="commendation",
            kind="id",
            computed=True,
            required=False,
            blank=None,
            about="Shared by the honours that were recorded together.",
        ),
    ),
    layout=Layout(
        columns=(
            "volunteer_id",
            ListColumn("title", ("荣誉名称", "Honour")),
            "level",
            "unit",
            ListColumn("date", ("授予日期", "Awarded on")),
            "status",
        ),
        heading=("volunteer_id",),
        lead=("title", "unit"),
        form_groups=(FormGroup(("级别和所属年度", "Level and year"), ("level", "for_year")),),
    ),
    transitions=revocation_transitions(lambda: HONOURS, _publish_honour_revoked),
    policy=record_policy("coordinator"),
    on_create=_award,
    **RECORD_OPTIONS,
    description=(
        "志愿者因志愿服务获得的表彰奖励。",
        "Honours that volunteers have received for their service.",
    ),
)
