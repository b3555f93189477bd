"""The collections of the hours service, by the personal data they hold."""

from shared.storage.inventory import Inventory, Personal, derived

_ACCOUNT = "volunteer:"

INVENTORY = Inventory(
    personal=(
        Personal("journals", "时长明细", "Hours", "retain", immutable=True),
        Personal(
            "currency_journals",
            "时间币明细",
            "Time credits",
            "retain",
            owner=("lines.purse",),
            prefix=_ACCOUNT,
            immutable=True,
        ),
        Personal("certificates", "服务证明", "Certificates", "retain", immutable=True),
        Personal("back_entries", "补录", "Back-entries", "retain"),
        Personal("corrections", "更正申请", "Corrections", "retain"),
        Personal("approvals", "超限时长", "Extra hours", "retain"),
        Personal("honours", "荣誉", "Honours", "retain"),
        Personal("trainings", "培训", "Training", "retain"),
        Personal("evaluations", "评价", "Evaluations", "retain", hidden=("said_by", "standing")),
        Personal("star_applications", "星级申请", "Star applications", "retain"),
        Personal("custody", "记录转移", "Transfers", "pseudonymous"),
        Personal(
            "objections", "公示异议", "Objections", "pseudonymous", hidden=("_id", "by", "reason")
        ),
        Personal("freezes", "时间币冻结", "Wallet freezes", "pseudonymous"),
        Personal("reservations", "兑换记录", "Reservations", "pseudonymous", hidden=("code",)),
        Personal("unidentified", "待核实身份的时长", "Hours awaiting an ID", "pseudonymous"),
        derived("people", "_id"),
        derived("registrations", "_id"),
        derived("accounts", "_id", prefix=_ACCOUNT),
        derived("purses", "_id", prefix=_ACCOUNT),
        derived("findings", "people"),
        derived("notices", "lines.volunteer_id"),
        derived("trial_lines"),
        derived("activities", "person_in_charge_id"),
        derived("teams", "leader_ids"),
    ),
    office=("exports", "offers", "reads", "reminders", "rules", "traces", "trials"),
    exempt=(
        *("calendar", "followed", "issuers", "knocks", "looks", "seals", "signing_keys"),
        *("proofs", "proofs.chunks", "proofs.files", "proofs.pending"),
    ),
)
