"""The records from which a report's draft is written, and its live figures with their names.

<sentence>.<clause>                    a figure of a yearly sentence, plan item or project
<sentence>.<clause>.before, .change    a headline figure last year, and its change since
volunteers.hours.difference            the hours more or fewer than last year
<item>.<target>.goal, .reached, .rate, .remaining    progress towards a target
<activity>.sessions, .guests, .volunteers, .learners    an activity that the report names
<duty>.days, .people, .hours           a standing duty

Only edited or submitted text quotes these:

<category>.sessions, .guests           all activities of a category, also those in the plan
classes.courses, .learners             the sessions that were classes

For example, "held.reached" is the people reached by activities, and "held.reached.before" the same
for last year.
"""

from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from typing import Literal, NamedTuple, TypedDict

from services.registers.core.figures.domain.classes import LOGGED
from services.registers.core.figures.domain.figures import Figure
from services.registers.core.figures.domain.service_rows import IMPORTED
from services.registers.planning.plans.domain import Progress
from services.registers.reporting.work_reports.domain.duties import ReportDuty
from services.registers.reporting.work_reports.domain.pieces import CHANGE, HOURS_CHANGE, Number
from services.registers.reporting.work_reports.domain.precision import rate_of_change, round_rate
from services.registers.reporting.work_reports.domain.sentences import Clause, Words
from shared.contracts.activity_fields import MEETING, SUPPORT_VISIT
from shared.language.english import agree

# The figures that also get ".before" and ".change".
HEADLINES = (
    "held.activities",
    "held.reached",
    "held.sessions",
    "held.guests",
    "volunteers.people",
    "volunteers.hours",
    "volunteers.imported",
)
LABELS: dict[str, Words] = {
    "activities": ("开展活动", "activities"),
    "reached": ("服务群众", "people at activities"),
    "duty_days": ("值班天数", "duty days"),
    "duty_people": ("值班人数", "volunteers on duty"),
    "duty_hours": ("值班时长", "hours on duty"),
    "sessions": ("场次", "sessions"),
    "guests": ("受益人次", "people reached"),
    "courses": ("培训期数", "courses"),
    "learners": ("参训人次", "learners"),
    "hours": ("服务时长", "hours"),
    "imported": ("导入时长", "imported hours"),
    "honours": ("获奖人次", "honours"),
    "times": ("出勤人次", "attendances"),
    "given": ("发放款物", "aid distributed"),
    "spent": ("项目支出", "expenses"),
    "held.duties": ("其中值班", "duty shifts included"),
    "volunteers": ("志愿者", "volunteers"),
    "teams.villages": ("村数", "villages"),
    "teams.covered": ("有服务队的村", "villages with a team"),
    "help.visits": ("来信来访", "requests by letter or in person"),
    "help.calls": ("来电", "calls"),
    "help.legal_aid": ("法律援助", "people given legal aid"),
    "help.mediated": ("调解纠纷", "disputes mediated"),
    "help.handled": ("处理率", "share handled"),
    "home_visits.visits": ("入户走访", "home visits"),
    "home_visits.households": ("走访困难家庭", "families"),
    "consoled.consoled": ("慰问人次", "people visited"),
    "consoled.money": ("慰问金", "aid distributed"),
    "children.gifts": ("赠物折款", "value of gifts"),
    "children.children": ("受益儿童", "children helped"),
    "schools.schools": ("家长学校", "schools in use"),
    "places.children": ("儿童之家", "children's centres"),
    "units.share": ("组建率", "coverage"),
    "committee.members": ("执委", "committee members"),
    "committee.delegates": ("妇女代表", "delegates"),
    "others.loans": ("小额贷款", "small loans"),
}
"""Labels for the figures whose own wording makes a poor one, by clause name or full name."""
_ENGLISH_UNITS = {
    "场": "sessions",
    "班次": "shifts",
    "天": "days",
    "对": "pairings",
    HOURS_CHANGE: "± hours",
    "期": "courses",
    "人": "people",
    "名": "people",
    "户": "households",
    "人次": "times",
    "小时": "hours",
    "元": "yuan",
    "万元": "10,000 yuan",
    "份": "pieces",
    "个": "in all",
    "支": "teams",
    "所": "schools",
    "件": "cases",
    "次": "times",
}
_CHECKED_IN = ("presence", "learner")
PARTICIPANTS: Words = ("参加{}人次", "{} participant[s]")
PARTICIPANTS_LABEL: Words = ("参加人次", "participants")
_AT_ACTIVITIES: Words = ("参加活动人次", "participants in activities")
LEVELS: dict[str, Words] = {
    "nation": ("国家级", "national"),
    "province": ("省级", "provincial"),
    "city": ("市级", "city"),
    "county": ("县级", "county"),
    "town": ("镇级", "town"),
    "village": ("村级", "village"),
}
"""The levels of honours, highest first."""


class Citation(TypedDict):
    """A record that a paragraph draws on."""

    kind: Literal["task", "project", "activity", "team", "honour"]
    id: str
    title: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Highlight:
    """An activity that the draft names. ``excerpt`` opens its organiser's summary.

    ``host`` is empty for the office itself. The months are 0 if only the year is known.
    """

    id: str
    title: str
    host: str
    co_hosts: Sequence[str]
    location: str
    first_month: int
    last_month: int
    is_course: bool
    nature: str
    excerpt: str
    sessions: int = 1

    @property
    def is_meeting(self) -> bool:
        return self.nature == MEETING

    @property
    def is_support_visit(self) -> bool:
        return self.nature == SUPPORT_VISIT


@dataclass(frozen=True, slots=True, kw_only=True)
class PlanItem:
    """A plan item, with its progress from January to the end of the report's period.

    ``is_due`` means that its result is final for this report, usually because its deadline has
    passed. ``chapter`` is the heading of its section in the plan.
    """

    id: str
    title: str
    chapter: str
    last_month: int
    is_done: bool
    is_due: bool
    targets: Sequence[Progress]
    may_have_unlinked: bool = False  # unlinked activities could make up for a missed target
    subheading: str = ""
    """The heading between its chapter and the item in the plan's text, for the outlook."""
    text: str = ""
    """Its passage in the plan, which may state more targets than are tracked."""
    measured: Collection[tuple[str, str]] = ()
    """The records that its indicator targets count, as given by ``measured_by``."""
    doubtful_targets: Sequence[Progress] = ()
    """Targets that may count the wrong thing. Only the author's own text can quote them."""


class Project(NamedTuple):
    id: str
    title: str
    partner: str
    fund: str


class Honour(NamedTuple):
    """All honours or awards of one title and level. ``id`` is that of one of them."""

    id: str
    title: str
    awarded_by: str
    level: str
    winners: int
    winner_type: str = "person"
    """One of person, family, group and workplace."""
    names: tuple[str, ...] = ()
    """The winners that the report may name, which are never people or families."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Material:
    """Everything but the figures. ``as_of`` is today while the period is still running."""

    organisation: str
    year: int
    half: int | None
    as_of: date | None
    plan: Sequence[PlanItem]
    next_plan: Sequence[PlanItem]
    projects: Sequence[Project]
    former_plan: Sequence[PlanItem]
    """The items that typed text refers to, but which are no longer in this year's plan."""
    former_project_ids: Sequence[str]
    honours: Sequence[Honour]
    """The honours that volunteers received, without those that repeat ``awards``."""
    awards: Sequence[Honour]
    """The awards that the organisations made."""
    categories: Mapping[str, str]
    """The main categories of the activities outside the plan, by paragraph name."""
    duties: Sequence[ReportDuty]
    owners: Mapping[str, Sequence[str]]
    """The plan items and projects that each link of a duty counts towards."""
    villages_without_team: Sequence[str]
    """Their names, if a target for such teams was missed."""
    has_returns: bool
    """Whether the figures of other bodies came in the returns of lower organisations."""
    highlights: Mapping[str, Sequence[Highlight]]
    """The largest activities of each plan item, project and category, largest first."""
    further: Mapping[str, Sequence[Highlight]] = field(default_factory=dict)
    """The other activities outside the plan, by category. They have no figures of their own."""
    has_all_activities: bool = True
    """False if there are so many that only the largest were read."""
    has_lower_committees: bool = False
    """Whether the committee's figures include those of lower organisations."""
    village_count: int = 0
    """All villages, also those that were entered after the period and may have existed in it."""

    def has_meeting(self, name: str) -> bool:
        """Check whether a paragraph names a meeting, whose participants are no beneficiaries."""
        return any(activity.is_meeting for activity in self.highlights.get(name, ()))


class Fact(NamedTuple):
    """A live figure. ``lines`` is the API URL of the rows or the record behind it."""

    number: Number
    subject: Words
    label: Words
    source: str
    lines: str


def source_of(figure: Figure) -> str:
    """Return a figure's source: checked_in (attendance, also if recorded afterwards), counted (a
    sum of typed numbers), reported (entered from a document) or recorded.
    """
    # "what" is the type of row counted, and a "presence" is one attendance. IMPORTED marks imported
    # hours. LOGGED marks a class recorded as an ordinary activity, whose learners are a typed
    # number.
    if figure.filters["what"] == "reported" or figure.filters.get("kind") == IMPORTED:
        return "reported"
    if figure.filters["what"] in _CHECKED_IN and figure.filters.get("kind") != LOGGED:
        return "checked_in"
    return "counted" if figure.aggregate.startswith("sum:") else "recorded"


def measured_by(figure: Figure) -> tuple[str, str]:
    """Return the type of record that a figure counts, with its kind or link: ("place", "women")."""
    filters = figure.filters
    return filters["what"], filters.get("kind") or filters.get("ids") or filters.get("only", "")


def unit_of(unit: str, language: str) -> str:
    """Translate a unit."""
    return _ENGLISH_UNITS.get(unit, unit) if language == "en" else unit


def clause_label(name: str, clause: Clause) -> Words:
    """Label a figure, by default with its clause's words: 调解纠纷{}件 gives 调解纠纷."""
    if (clause.zh, clause.en) == PARTICIPANTS:
        # The retired "guests" has the same words, and two figures cannot share a label.
        return _AT_ACTIVITIES if clause.name == "reached" else PARTICIPANTS_LABEL
    if label := LABELS.get(name) or LABELS.get(clause.name):
        return label
    zh = clause.zh.replace("{} ", "{}").replace("{}" + clause.unit, "").replace("{}", "")
    en = clause.en.partition(" {}")[0]  # an indicator's unit follows its number
    if en.startswith("“"):
        en = en[1:-1]
    return zh.strip(), agree(en, 2).replace("{}", "").strip()


def comparison_facts(name: str, fact: Fact, before: Number, lines: str) -> dict[str, Fact]:
    zh, en = fact.label
    now = fact.number.value or 0
    facts = {
        f"{name}.before": fact._replace(
            number=before, label=(f"去年{zh}", f"{en} last year"), lines=lines
        )
    }
    if name == "volunteers.hours":
        difference = Number(round(now - (before.value or 0), 1), HOURS_CHANGE)
        facts[f"{name}.difference"] = fact._replace(
            number=difference, label=(f"{zh}比上年", f"difference in {en}")
        )
    if before.value:
        change = Number(rate_of_change(now, before.value), CHANGE)
        facts[f"{name}.change"] = fact._replace(
            number=change, label=(f"{zh}同比", f"change in {en}")
        )
    return facts


def target_facts(item: PlanItem, subject: Words) -> dict[str, Fact]:
    facts = {}
    for progress in (*item.targets, *item.doubtful_targets):
        target = progress.target
        # The item's own count of courses is labelled 培训期数 already.
        so_far = "累计" if progress.name == "courses" else ""
        for name, zh, number in (
            ("goal", "目标", Number(progress.wanted, target.unit)),
            ("reached", so_far, Number(progress.reached, target.unit)),
            ("rate", "完成率", Number(progress.percent, "%")),
            ("remaining", "尚差", Number(_remaining(progress), target.unit)),
        ):
            label = (target.zh + zh, f"{target.en}, {name}")
            lines = f"/api/v1/tasks/{item.id}" if name == "goal" else progress.lines
            # An item of next year's plan has no measured progress and no URL, so only its goal is
            # added.
            if lines:
                facts[f"{item.id}.{progress.name}.{name}"] = Fact(
                    number, subject, label, "recorded", lines
                )
    return facts


def _remaining(progress: Progress) -> float:
    """Return the gap to a goal. One between rates is that of the rates as the text states them."""
    if not (progress.is_percentage and progress.remaining):
        return progress.remaining
    gap = round(round_rate(progress.wanted) - round_rate(progress.reached), 2)
    return gap or progress.remaining


def placeholder_labels(facts: Mapping[str, Fact], language: str) -> dict[str, str]:
    """Return the label that stands for each figure in the editor.

    Equal labels get the figure's name, so that none can come to mean another figure.
    """
    index = int(language == "en")
    no_braces = str.maketrans("{}~\n", "()- ")
    labels = {
        name: f"{fact.subject[index]}·{fact.label[index]}".translate(no_braces)
        for name, fact in facts.items()
    }
    uses = Counter(labels.values())
    return {
        name: label if uses[label] == 1 else f"{label} {name.translate(no_braces)}"
        for name, label in labels.items()
    }
