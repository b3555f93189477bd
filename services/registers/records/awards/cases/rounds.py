"""Award rounds: one title at one level, with its number of winners, dates and rules."""

from functools import partial

from services.registers.context import Context
from services.registers.core.case_forms.cases.options import reopen_transition
from services.registers.records.awards import domain as awards_domain
from services.registers.records.awards.cases.nominations import (
    NOMINATIONS,
    correct_year,
    list_in_round,
    round_details,
)
from services.registers.records.awards.cases.policies import RoundPolicy
from services.registers.records.awards.domain import LEVELS, NOMINEE_TYPES, PENDING, RoundInUse
from shared.cases import (
    SYSTEM,
    CaseChange,
    CaseField,
    CaseRepository,
    CaseType,
    CaseView,
    FormGroup,
    Layout,
    Transition,
)
from shared.cases.context import Record
from shared.cases.refusals import FieldMissing

# These fields are fixed once an award has been made, even if it was revoked later.
_ON_CERTIFICATE = ("title", "level", "awarded_by", "approval", "until")
# Changing one of these starts every published notice of a pending nomination again.
_IN_NOTICE = ("title", "level", "awarded_by", "approval", "notice_days")
MIN_NOTICE_DAYS = 5


def _stage(award_round: Record, context: Context) -> tuple[str, str] | None:
    """Return a label to show in place of "Open" once nominations have closed, or else None."""
    last_day = award_round.get("nominate_by")
    if ROUNDS.state_of(award_round) == "open" and last_day and str(last_day) < str(context.today):
        return "推荐已截止", "Nominations closed"
    return None


def _validate(change: CaseChange) -> None:
    record = change.record
    host = change.context.store.replicas.known_organisation(record["organisation_id"])
    if not record["awarded_by"] and host["level"] == record["level"]:
        record["awarded_by"] = host["name"]
    for name in (
        "title",
        "awarded_by",
        *(["prerequisite"] if record["prerequisite_level"] else []),
    ):
        # A text without any letter or digit counts as missing.
        if not awards_domain.comparable(record[name]):
            raise FieldMissing(field=name)
    awards_domain.validate_round(record)
    # A year that only followed from the title or the dates follows their correction.
    before = change.before
    is_unedited = before and record["for_year"] == before.get("for_year")
    if is_unedited and record["for_year"] == awards_domain.find_round_year(
        {**before, "for_year": None}
    ):
        record["for_year"] = None
    record["for_year"] = awards_domain.find_round_year(record)


def _edit(change: CaseChange) -> None:
    """Refuse edits that contradict results, and pass the others on to the nominations."""
    is_year_left_out = not change.record["for_year"]
    _validate(change)
    change.context.store.awards.lock(change.session)
    record = change.record
    nominations = CaseRepository.joining(change, NOMINATIONS)
    changed = {name for name in change.before if record[name] != change.before[name]}
    pending = list_in_round(change, record["_id"], *PENDING)
    certified = list_in_round(change, record["_id"], "awarded", "revoked")
    winners = [nomination for nomination in certified if nomination["status"] == "awarded"]
    conflicts = {
        **{name: certified and name in changed for name in _ON_CERTIFICATE},
        "nominee_type": (pending or certified) and "nominee_type" in changed,
        "places": len(winners) > record["places"],
        "official_share": sum(row["is_official"] for row in winners)
        > awards_domain.max_officials(record),
    }
    for name in filter(conflicts.get, conflicts):
        raise RoundInUse(field=name)
    former_year = awards_domain.find_round_year(change.before)
    if certified and is_year_left_out:
        record["for_year"] = former_year
    if record["for_year"] != former_year:
        for winner in winners:
            nominations.update(winner["_id"], partial(correct_year, record["for_year"]), by=SYSTEM)
    # Each nomination stores a copy of these values, such as the round's title and level.
    details = round_details(record)
    for nomination in pending:
        if details != round_details(change.before):
            nominations.update(
                nomination["_id"], lambda edit: edit.record.update(details), by=SYSTEM
            )
        if nomination["status"] == "on_notice" and changed.intersection(_IN_NOTICE):
            nominations.apply(nomination["_id"], "restart_notice", by=SYSTEM)


def _close(change: CaseChange) -> None:
    change.context.store.awards.lock(change.session)
    pending = list_in_round(change, change.record["_id"], *PENDING)
    if pending and not change.values.get("reject_pending"):
        raise awards_domain.ConfirmationMissing(field="reject_pending")
    for nomination in pending:
        CaseRepository.joining(change, NOMINATIONS).apply(nomination["_id"], "lapse", by=SYSTEM)


_text = partial(CaseField, required=False, maximum=100)
_number = partial(CaseField, kind="number", required=False, blank=None, minimum=1)
_flag = partial(CaseField, kind="yes", required=False, blank=False)
ROUNDS: CaseType = CaseType(
    "award",
    ("评选表彰", "Awards"),
    "awards",
    noun=("评选项目", "award round"),
    description=(
        "发起评选、接受推荐，公示后授予荣誉。评选的名称和条件所有人都能看到。",
        (
            "Take nominations, put them on public notice and make awards. A round's title and "
            "rules are public."
        ),
    ),
    policy=RoundPolicy(create_role="coordinator", read_role="organiser"),
    editable=True,
    timeline=True,
    fields=(
        CaseField(
            name="title",
            zh="荣誉名称",
            en="title",
            minimum=1,
            maximum=100,
            hint=(
                "只写荣誉名称，如“三八红旗手”，不必写年份和级别。",
                "Leave out the year and the level.",
            ),
        ),
        CaseField(name="organisation_id", zh="主办单位", en="organisation", kind="organisation"),
        CaseField(name="level", zh="级别", en="level", kind="choice", choices=LEVELS),
        CaseField(
            name="nominee_type", zh="评选对象", en="open to", kind="choice", choices=NOMINEE_TYPES
        ),
        CaseField(
            name="places",
            zh="名额",
            en="places",
            kind="number",
            minimum=1,
            maximum=awards_domain.MAX_NOMINATIONS,
        ),
        CaseField(name="starts", zh="推荐开始日期", en="nominations open", kind="date"),
        CaseField(name="nominate_by", zh="推荐截止日期", en="nominations close", kind="date"),
        _number(
            name="for_year",
            zh="所属年度",
            en="for the year",
            unit="年",
            minimum=1950,
            maximum=2199,
            hint=(
                "评选结果计入这一年的总结和台账。不填则按名称中的年度，名称中没有的按推荐开始的年份。",
                "Winners count in this year. It defaults to that of the title or the opening day.",
            ),
        ),
        _text(
            name="awarded_by",
            zh="授予单位",
            en="awarded by",
            hint=(
                "由主办单位自己授予的，不必填写；荣誉级别与主办单位不同的，请填写授予单位。",
                "Required if the award is not at the organisation's own level.",
            ),
        ),
        _text(
            name="approval",
            zh="批准文号",
            en="approval number",
            hint=(
                (
                    "经批准的表彰项目请填写。不填则按“寻找”活动办理（如寻找最美家庭），"
                    "名单和证书上不称“表彰”。"
                ),
                "Without one, the round is a recognition, not an official commendation.",
            ),
        ),
        _number(
            name="notice_days",
            zh="公示期（工作日）",
            en="public notice (working days)",
            minimum=MIN_NOTICE_DAYS,
            maximum=30,
            blank=MIN_NOTICE_DAYS,
        ),
        _text(name="criteria", zh="评选条件", en="criteria", maximum=3000),
        _number(
            name="min_hours",
            zh="最低服务时长（小时）",
            en="minimum hours",
            minimum=0,
            maximum=100_000,
        ),
        _number(name="min_age", zh="年龄下限（岁）", en="minimum age", maximum=120),
        _number(name="max_age", zh="年龄上限（岁）", en="maximum age", maximum=120),
        _text(name="prerequisite", zh="须曾获荣誉", en="honour required"),
        CaseField(
            name="prerequisite_level",
            zh="曾获荣誉的最低级别",
            en="lowest level of that honour",
            kind="choice",
            choices=LEVELS,
            required=False,
            blank=None,
        ),
        _number(
            name="official_share",
            zh="领导干部最多占名额（%）",
            en="maximum share of places for officials (%)",
            minimum=0,
            maximum=100,
        ),
        _flag(
            name="allows_repeats",
            zh="已获同级同一荣誉的可再次参评",
            en="holders of this title can win again",
        ),
        CaseField(
            name="until",
            zh="复核日期",
            en="next review",
            kind="date",
            required=False,
            blank=None,
            hint=(
                "评选家庭或集体时可填。获奖的家庭或集体从这一天起可以再次参评。",
                "For families and groups, which can win again from this date.",
            ),
        ),
    ),
    list_fields=("title", "level", "places", "nominate_by"),
    states={"open": ("进行中", "Open"), "done": ("已结束", "Closed")},
    stage=_stage,
    layout=Layout(
        columns=(
            "title",
            "organisation_id",
            "level",
            "nominee_type",
            "places",
            "nominate_by",
            "status",
        ),
        subtitle=("organisation_id",),
        lead=("criteria",),
        omitted=("title", "places"),
        form_groups=(
            FormGroup(
                ("参评条件", "Who is eligible"),
                (
                    "criteria",
                    "min_hours",
                    "min_age",
                    "max_age",
                    "prerequisite",
                    "prerequisite_level",
                    "official_share",
                    "allows_repeats",
                ),
            ),
            FormGroup(
                ("授予单位、文号和复核", "Awarding body, approval and review"),
                ("awarded_by", "approval", "until"),
            ),
        ),
    ),
    transitions=(
        Transition(
            "close",
            "结束评选",
            "Close round",
            target="done",
            inputs=(
                _flag(
                    name="reject_pending",
                    zh="尚未决定的推荐均记为未入选",
                    en="mark all undecided nominations as not selected",
                ),
            ),
            on_apply=_close,
        ),
        reopen_transition(sources=("done",), role="coordinator"),
    ),
    on_create=_validate,
    on_edit=_edit,
)


def list_started_rounds(context: Context) -> list[CaseView]:
    """List the rounds that have started, newest first. Every field of a round is public."""
    started = {"starts": {"$lte": context.today.isoformat()}}
    return list(CaseRepository(ROUNDS, context).iterate(started, by=SYSTEM))
