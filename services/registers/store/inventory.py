"""The collections of the registers service, by the people and organisations they name."""

from services.registers.awards import store as awards_store
from services.registers.committee import store as committee_store
from shared.storage.inventory import Inventory, Personal, derived, located

_ABOUT_THE_FAMILY = (
    *("family_id", "village_id", "organisation_id", "organisation_path", "has_children"),
    *("guardian_consent", "visitors", "_encrypted", "_lookups", "_retention"),
)
INVENTORY = Inventory(
    personal=(
        Personal(
            "lines",
            "统计明细",
            "Statistics entries",
            "pseudonymous",
            owner=("who",),
            on_merge="stay",
        ),
        Personal(
            awards_store.NOMINATIONS,
            "评选推荐",
            "Award nominations",
            "pseudonymous",
            hidden=(*awards_store.OFFICE_NOTES, "by", "open_objections", "_files"),
            on_merge="stay",
        ),
        Personal(
            committee_store.MEMBERS,
            "执委、代表任职记录",
            "Committee seats",
            "pseudonymous",
            hidden=("by", "import_key"),
            on_merge="stay",
        ),
        Personal(
            committee_store.DUTIES,
            "履职记录",
            "Committee duties",
            "pseudonymous",
            hidden=("by",),
            on_merge="stay",
        ),
        derived("people", "_id"),
        derived("alert_deliveries"),
        derived("halves", "who"),
        Personal(
            "desk_members",
            "权益岗任职记录",
            "Desk appointments",
            "pseudonymous",
            hidden=("notices",),
            on_merge="stay",
        ),
        # Access rules match all of a person's merged records, so these need not move.
        Personal(
            "pairings",
            "结对记录",
            "Pairings",
            "pseudonymous",
            owner=("volunteer_id", "visitors.volunteer_id"),
            hidden=_ABOUT_THE_FAMILY,
            on_merge="stay",
        ),
        Personal(
            "visits",
            "走访记录",
            "Visits",
            "pseudonymous",
            hidden=_ABOUT_THE_FAMILY,
            on_merge="stay",
        ),
        Personal(
            "screenings",
            "违法犯罪记录查询",
            "Record checks",
            "pseudonymous",
            hidden=_ABOUT_THE_FAMILY,
            on_merge="stay",
        ),
        derived("visit_pauses"),  # an allegation must not reach the person it is about
        derived("tasks", "owner_id"),
        derived("places", "keeper_id"),
        derived("teams", "leader_ids"),
    ),
    erasure_steps=(
        committee_store.erase_volunteer,
        awards_store.erase_nominee,
    ),
    office=(
        "sole_decisions",
        "activities",
        "applications",
        "awards",
        "calls",
        "case_history",
        "committee_terms",
        "expenses",
        "honours",
        "indicators",
        "plans",
        "projects",
        "reported",
        "reports",
        *("office_notices", "returns"),
    ),
    exempt=(
        "award_objections",  # encrypted, and linked to no account
        *("case_accesses", "case_counters", "case_releases"),
        *("case_files.chunks", "case_files.files", "case_files.pending"),
        *("families", "gifts"),  # encrypted, and linked to no account
        "forms",
        "help_requests",  # encrypted evidence, which must not reach the people it names
        "incidents",  # likewise
        "layouts",
        "months",
        "plan_drafts",  # deleted after a week, and linked to no account
        "throttles",
    ),
    located=(
        *located("rewrite", "applications", "calls", "expenses", "places", "projects", "tasks"),
        *located("rewrite", "award_objections", "awards", "nominations", "reported", "reports"),
        *located("rewrite", "desk_members", "help_requests", "incidents", "visit_pauses"),
        *located("rewrite", "families", "gifts", "pairings", "screenings", "visits"),
        *located("rewrite", "committee_terms", "committee_members", "committee_duties"),
        *located("rewrite", "indicators"),
        *located("rewrite", "plans"),
        *located("rewrite", "office_notices", "returns"),
        *located("lookup", "plan_drafts"),
        *located("lookup", "sole_decisions", "forms", "layouts"),
        *located("replicate", "people", "teams"),
        *located("custom", "halves", "lines", "months"),  # office/operations.py
        *located("stay", "activities", "case_accesses", "case_history", "case_releases", "honours"),
    ),
    unlocated=(
        *("alert_deliveries", "case_counters", "throttles"),
        *("case_files.chunks", "case_files.files", "case_files.pending"),
    ),
    move_steps=(awards_store.reassign_reviews,),
    moved_out=(
        *("committee_duties", "committee_members", "committee_terms", "indicators"),
        *("office_notices", "places", "plans", "reported", "returns", "tasks"),
    ),
    left_behind=(
        *("activities", "alert_deliveries", "applications", "award_objections", "awards"),
        *("calls", "case_accesses", "case_counters", "case_files.chunks", "case_files.files"),
        *("case_files.pending", "case_history", "case_releases", "desk_members", "expenses"),
        *("families", "forms", "gifts", "halves", "help_requests", "honours", "incidents"),
        *("layouts", "lines", "months", "nominations", "pairings", "people", "plan_drafts"),
        *("projects", "reports", "screenings", "sole_decisions", "teams", "throttles"),
        *("visit_pauses", "visits"),
    ),
)
