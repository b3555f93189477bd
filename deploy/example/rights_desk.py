"""Create the example's rights desk: the staff who handle women's confidential help requests."""

from functools import partial

from deploy.county import actions
from deploy.county.clock import Timeline
from deploy.county.waiting import wait_for
from deploy.example import county
from deploy.example.population import stay_signed_in
from deploy.example.state import ExampleCounty
from shared.json_types import JsonDict

_COLLEAGUE = county.ORGANISERS[county.STONE]
_MORNING = 10
_AFTERNOON = 16
_DAYS_PER_STEP = 2
_ENQUIRIES = (  # days ago, channel, category and question
    (77, "phone", "family", "（虚构）咨询兄弟姐妹如何分担赡养费。"),
    (51, "visit", "property", "（虚构）咨询女儿能否继承父母的房屋。"),
    (29, "phone", "labour", "（虚构）咨询生育津贴如何申领。"),
    (3, "phone", "divorce", "（虚构）咨询协议离婚的手续。"),
)


def schedule_rights_desk(example: ExampleCounty, timeline: Timeline) -> None:
    """Appoint the coordinator to the desk, and schedule made-up help requests and an incident."""
    _appoint_coordinator(example)
    timeline.at(example.at(-1, _AFTERNOON), partial(_report_incident, example))
    schedule = partial(_schedule_request, example, timeline)
    for days_ago, channel, category, story in _ENQUIRIES:
        schedule(
            days_ago, {"channel": channel, "category": category, "story": story}, answer_now={}
        )
    schedule(
        13,
        {
            "channel": "visit",
            "category": "labour",
            "story": "（虚构）休完产假后被调岗降薪。",
            "name": "方某某",
        },
        accept={},
        answer={"outcome": "legal_aid", "text": "已联系法律援助中心，协助申请劳动仲裁。"},
    )
    schedule(
        10,
        {
            "channel": "letter",
            "category": "property",
            "story": "（虚构）出嫁后未分到征地补偿款。",
            "name": "吴某某",
            "petition": True,
        },
        accept={},
        refer={"body": "区农业农村局", "basis": "consent", "text": "请核实集体经济组织成员身份。"},
    )
    schedule(
        1,
        {
            "channel": "phone",
            "category": "divorce",
            "story": "（虚构）离婚后对方半年未付抚养费。",
            "name": "林某某",
            "phone": "13805750199",
            "safe_contact": "call",
        },
    )


def _appoint_coordinator(example: ExampleCounty) -> None:
    """Add a further coordinator, because two other people must choose a desk's first member."""
    colleague = example.users[_COLLEAGUE]
    actions.grant_role(example.administrator, colleague, "coordinator", example.county_id)
    stay_signed_in(example, colleague)
    people = example.databases.registers["people"]
    granted = {"_id": colleague.volunteer_id, "roles.role": "coordinator"}
    wait_for(lambda: people.count_documents(granted) > 0, "the replica of the new coordinator")
    member = {
        "organisation_id": example.county_id,
        "volunteer_id": example.coordinator.volunteer_id,
    }
    seat = "desk-members/" + colleague.post("desk-members", member)["desk_member_id"]
    example.administrator.post(f"{seat}/confirm")
    example.coordinator.post(f"{seat}/set_contact", {"hours": "工作日 8:30-17:00"})


def _report_incident(example: ExampleCounty) -> None:
    """Report an incident without danger, so that the example sends no alerts."""
    report = {"what": "（虚构）一家工厂辞退了三名怀孕女工，此事已在网上传开。", "source": "online"}
    key = example.organiser.post("incidents", report)["incident_id"]
    steps = {
        "acknowledge": None,
        "state_position": {"text": "已向厂方表明：不得因怀孕辞退女职工。"},
        "act": {"text": "已走访三名女工，并请劳动监察部门调查。"},
    }
    for step, inputs in steps.items():
        example.coordinator.post(f"incidents/{key}/{step}", inputs)


def _schedule_request(
    example: ExampleCounty, timeline: Timeline, days_ago: int, values: JsonDict, **steps: JsonDict
) -> None:
    """Schedule a help request and its named workflow steps, the first of them on the same day."""
    case: JsonDict = {}

    def receive() -> None:
        body = {**values, "received_on": example.date(-days_ago)}
        case.update(example.coordinator.post("help-requests", body))

    def apply(step: str) -> None:
        example.coordinator.post(f"help-requests/{case['help_request_id']}/{step}", steps[step])

    timeline.at(example.at(-days_ago, _MORNING), receive)
    for index, step in enumerate(steps):
        timeline.at(example.at(index * _DAYS_PER_STEP - days_ago, _MORNING), partial(apply, step))
