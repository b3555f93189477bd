"""The transitions by which staff record a police report or a safety plan for a person in danger."""

from services.registers.casework.rights_desk.cases.help_requests.inputs import (
    EARLIEST_DAY,
    text_input,
)
from services.registers.casework.rights_desk.domain import errors
from services.registers.casework.rights_desk.domain.help_requests import is_dangerous
from shared.cases import CaseChange, CaseField, Transition


def _check_report_time(change: CaseChange) -> None:
    if change.values["reported_at"] > change.at:
        now = change.at.astimezone(change.context.zone).strftime("%Y-%m-%d %H:%M")
        raise errors.DateOutOfOrder(field="reported_at", first=EARLIEST_DAY, last=now)


SAFETY_TRANSITIONS = (
    Transition(
        "police_report",
        "登记报案",
        "Record police report",
        when=lambda record: is_dangerous(record) or bool(record.get("police_required")),
        inputs=(
            CaseField(name="reported_at", zh="报案时间", en="time reported", kind="moment"),
            CaseField(name="station", zh="接报的公安机关", en="police station", minimum=1),
            CaseField(name="reporter", zh="报案人", en="reported by", minimum=1),
            CaseField(name="reference", zh="接报回执编号", en="police reference", required=False),
        ),
        on_apply=_check_report_time,
        description=(
            "向公安机关报案后，在此记下报案的时间和接报单位。",
            "After you report to the police, record when and to which station.",
        ),
    ),
    Transition(
        "safety_plan",
        "登记安全告知",
        "Record safety plan",
        when=is_dangerous,
        inputs=(
            CaseField(
                name="options",
                zh="已告知的途径",
                en="options explained",
                kind="choices",
                choices={
                    "police": ("报警", "Reporting to the police"),
                    "shelter": ("临时庇护", "Shelter"),
                    "protection_order": ("人身安全保护令", "Protection order"),
                    "legal_aid": ("法律援助", "Legal aid"),
                    "medical": ("就医和心理援助", "Medical and psychological care"),
                },
            ),
            CaseField(
                name="decision",
                zh="当事人的决定",
                en="the person's decision",
                hint=(
                    (
                        "只有年满18周岁的当事人可以自己决定是否报警，保存即表示您已核实年龄。"
                        "当事人是未成年人的，须立即报案。"
                    ),
                    (
                        "Only an adult can decide this, so saving states that the person is 18 "
                        "or older. Ask if you do not know: harm to a child must be reported to "
                        "the police at once."
                    ),
                ),
                kind="choice",
                radios=True,
                choices={
                    "police": ("同意报警", "Wants the police involved"),
                    "no_police": ("暂不报警", "Does not want the police involved"),
                    "undecided": ("尚未决定或未回复", "Has not decided or replied"),
                },
            ),
            text_input("安全的回访时间和方式", "when and how to follow up safely"),
        ),
        description=(
            "记下已告知当事人的求助途径，以及当事人的决定。",
            "Record the options that you explained, and what the person decided.",
        ),
    ),
)
