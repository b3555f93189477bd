"""The collections of the registers service, by the personal data they hold."""

from shared.storage.inventory import Inventory, Personal, derived

INVENTORY = Inventory(
    personal=(
        Personal("lines", "统计明细", "Statistics entries", "pseudonymous", owner=("who",)),
        derived("people", "_id"),
        derived("halves", "who"),
        Personal(
            "desk_members",
            "权益岗任职记录",
            "Desk appointments",
            "pseudonymous",
            hidden=("notices",),
        ),
        derived("tasks", "owner_id"),
        derived("places", "keeper_id"),
        derived("teams", "leader_ids"),
    ),
    office=(
        "activities",
        "applications",
        "calls",
        "case_history",
        "expenses",
        "honours",
        "projects",
        "reported",
        "reports",
    ),
    exempt=(
        *("case_accesses", "case_counters", "case_releases"),
        *("case_files.chunks", "case_files.files", "case_files.pending"),
        "forms",
        "help_requests",  # encrypted evidence, which must not reach the people it names
        "incidents",  # likewise
        "layouts",
        "months",
        "throttles",
    ),
)
