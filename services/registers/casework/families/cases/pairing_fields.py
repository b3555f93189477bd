"""The fields of a pairing, and the layout of its pages."""

from dataclasses import replace

from services.registers.casework.families.cases.fields import (
    CLOSED_ON,
    FAMILY,
    INTERVAL,
    LAST_SEEN,
    last_seen_cell,
)
from services.registers.casework.families.cases.helper_names import helper_cells
from services.registers.casework.families.cases.policy import DAY, VOLUNTEER, county_paths
from services.registers.context import Context
from services.registers.core.case_forms.cases.options import ORGANISATION_FIELD
from shared.cases import CaseField, FormGroup, Layout, ListColumn
from shared.cases.fields import Options
from shared.cases.layout import by_urgency
from shared.security.auth import Identity


def team_options(by: Identity, context: Context) -> Options:
    teams = context.store.replicas.active_teams(county_paths(by.paths("coordinator"), context))
    return context.store.replicas.team_choices(teams)


PAIRING_FIELDS = (
    replace(FAMILY, required=False),
    replace(
        ORGANISATION_FIELD,
        name="village_id",
        zh="村（社区）",
        en="village",
        required=False,
        blank=None,
    ),
    replace(VOLUNTEER, required=False, blank=None),
    replace(DAY, name="started_on", zh="结对日期", en="paired on"),
    CaseField(
        name="team_id",
        zh="服务队",
        en="team",
        kind="id",
        required=False,
        blank=None,
        options=team_options,
    ),
    CaseField(
        name="visitors",
        zh="走访队员",
        en="visiting team members",
        kind="members",
        required=False,
        maximum=10,
        members=(VOLUNTEER,),
        hint=(
            ("不填则现有队员都可走访，以后入队的须经您确认。家中有儿童的，必须逐一填写走访队员。"),
            (
                "Leave empty for all present members; later ones need your confirmation. "
                "Required if the family has children."
            ),
        ),
    ),
    CaseField(
        name="guardian_consent",
        zh="监护人同意以上人员走访",
        en="a guardian consents to these visitors",
        kind="yes",
        required=False,
        blank=False,
        hint=(
            "家中有儿童的，必须先征得监护人同意，再勾选此项。",
            "Required if the family has children.",
        ),
    ),
    replace(
        INTERVAL,
        blank=None,
        hint=(
            "不填则按家庭档案中的走访间隔；与村（社区）结对的，每30天走访一次。",
            "Leave empty to use the family's interval, or 30 days for a village.",
        ),
    ),
    LAST_SEEN,
    CLOSED_ON,
)
PAIRING_LAYOUT = Layout(
    columns=(
        ListColumn("family_id", ("结对对象", "Family or village"), otherwise="village_id"),
        ListColumn(
            "helper",
            ("志愿者或服务队", "Volunteer or team"),
            load=lambda pairings, _, context: helper_cells(pairings, context),
        ),
        "organisation",
        ListColumn("last_seen", ("本结对最近见面", "Pair last met"), value=last_seen_cell),
        ListColumn("next_due", ("本结对下次走访", "Pairing's next visit")),
        "status",
    ),
    summary=(
        "安排志愿者或服务队与家庭、村（社区）结对。",
        "Pair volunteers or teams with the families and villages they support.",
    ),
    rank=by_urgency,
    heading=("family_id", "village_id"),
    omitted=("volunteer_id", "every_days"),
    form_groups=(
        FormGroup(
            ("改由服务队结对", "Pair a team instead"), ("team_id", "visitors"), "volunteer_id"
        ),
        FormGroup(
            ("与村（社区）结对", "Pair with a village instead"), ("village_id",), "family_id"
        ),
        FormGroup(("走访安排", "Visiting schedule"), ("every_days",)),
    ),
    form_notes=(
        (
            "家庭和村（社区）任选其一，志愿者和服务队任选其一。",
            "Choose a family or a village, and a volunteer or a team.",
        ),
        (
            "与村（社区）结对的志愿者不能查看村里的家庭档案。",
            "A pairing with a village does not open any family's record.",
        ),
    ),
)
