"""Create the example's rights desk: the staff who handle women's confidential help requests."""

from deploy.county import actions
from deploy.county.waiting import wait_for
from deploy.example import county
from deploy.example.state import ExampleCounty
from shared.json_types import JsonDict

_COLLEAGUE = county.ORGANISERS[county.STONE]


def create_rights_desk(example: ExampleCounty) -> None:
    """Appoint the coordinator to the desk, and add made-up help requests and an incident."""
    _appoint_coordinator(example)
    _report_incident(example)
    for days_ago, category in ((12, "family"), (8, "labour"), (3, "divorce")):
        _add_request(example, days_ago, {"channel": "phone", "category": category}, answer_now={})
    _add_request(
        example,
        20,
        {"channel": "visit", "category": "labour", "story": "（虚构）休完产假后被调岗降薪。"},
        accept={},
        answer={"outcome": "legal_aid", "text": "已联系法律援助中心，协助申请劳动仲裁。"},
    )
    _add_request(
        example,
        10,
        {
            "channel": "letter",
            "category": "property",
            "story": "（虚构）出嫁后未分到征地补偿款。",
            "petition": True,
        },
        accept={},
        refer={"body": "区农业农村局", "basis": "consent", "text": "请核实集体经济组织成员身份。"},
    )
    _add_request(
        example,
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


def _add_request(
    example: ExampleCounty, days_ago: int, values: JsonDict, **steps: JsonDict
) -> None:
    """Create a help request, then apply each named workflow step with its inputs."""
    body = {**values, "received_on": example.at(-days_ago).date().isoformat()}
    key = example.coordinator.post("help-requests", body)["help_request_id"]
    for step, inputs in steps.items():
        example.coordinator.post(f"help-requests/{key}/{step}", inputs)
