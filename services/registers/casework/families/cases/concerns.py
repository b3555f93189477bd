"""Turn a concern noted on a visit into a help request or an incident.

The concern and the notes move to the new case. The visit keeps no trace of it, because everyone who
reads the family's record can read its visits.

The rights desk handles the new case. ``keep_from`` is the visitor's text about who must not learn
of it.
"""

from services.registers.casework.families.cases.families import FAMILIES
from services.registers.casework.rights_desk.cases.fields import EXCLUSION_FIELDS
from services.registers.casework.rights_desk.cases.help_requests.requests import HELP_REQUESTS
from services.registers.casework.rights_desk.cases.incidents import INCIDENTS
from shared.cases import SYSTEM, CaseChange, CaseField, CaseRepository, Record, Sensitivity
from shared.cases.refusals import FieldMissing

WORRIES = CaseField(
    name="worries",
    zh="担心的情况",
    en="worries",
    kind="choices",
    required=False,
    sensitivity=Sensitivity.ENCRYPTED,
    choices={
        "home": ("居住不安全", "Unsafe home"),
        "school": ("未正常上学", "Missing school"),
        "sleeping": ("未分床分房", "No separate place to sleep"),
        "health": ("身心健康欠佳", "Poor health"),
        "holidays": ("假期无人照看", "No care in the holidays"),
        "harm": ("被欺凌或被不当触碰（将立即上报）", "Bullied or touched (reported at once)"),
    },
)
CONCERN = CaseField(
    name="concern",
    zh="转权益岗办理",
    en="pass on to the help desk",
    kind="choice",
    required=False,
    blank=None,
    sensitivity=Sensitivity.ENCRYPTED,
    choices={
        "help": ("需要帮助：登记求助", "Needs help: open a help request"),
        "danger": ("有危险：立即上报", "In danger: report an incident"),
    },
    hint=(
        "有危险请先打110。选择其中一项后，您写的走访情况只有权益岗成员能看到。",
        "In danger, call 110 first. Notes that you pass on are seen only by the desk.",
    ),
)
[KEEP_FROM] = [field for field in EXCLUSION_FIELDS if field.name == "keep_from"]


def concern_of(visit: Record) -> str | None:
    """Return "help", "danger" or None for a visit's input."""
    return "danger" if "harm" in (visit.get("worries") or ()) else visit.get("concern")


def pass_on_concern(change: CaseChange) -> None:
    """Open the case in the visit's transaction. Raises NoDesk, so that no concern is lost.

    If there is a concern, it is cleared from the visit's record, with the note, the worries and
    ``keep_from``.
    """
    record = change.record
    if not (concern := concern_of(record)):
        if record.get("keep_from"):
            raise FieldMissing(field="concern")
        return
    family: Record = {}
    if record["family_id"]:
        families = CaseRepository.joining(change, FAMILIES)
        family = families.read_unmasked(record["family_id"], by=SYSTEM)
    worries = record.get("worries") or []
    english = change.by.language == "en"
    labels = [CONCERN.choices[concern], *(WORRIES.choices[name] for name in worries)]
    story = "\n".join([*(label[english] for label in labels), record.get("note") or ""]).strip()
    place_id = record.get("village_id") or record["organisation_id"]
    contact = {name: family[name] for name in ("name", "phone", "address") if family.get(name)}
    if concern == "help":
        case_type = HELP_REQUESTS
        values = {"channel": "referral", "story": story, "organisation_id": place_id, **contact}
    else:
        case_type = INCIDENTS
        values = {"source": "visit", "what": story, "place_id": place_id}
        # Only an incident with a danger alerts by SMS and escalates. The desk can refine it.
        values["dangers"] = ["minor" if record["has_children"] else "violence"]
        values["persons"] = " ".join(contact.values())
    values["keep_from"] = record.get("keep_from") or ""
    CaseRepository.joining(change, case_type).create(values, by=change.by)
    record |= {"concern": None, "keep_from": "", "note": "", "worries": []}
