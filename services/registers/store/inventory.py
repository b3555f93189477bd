"""The collections of the registers service, by the people and organisations they name.

Data downloads, erasure, profile merges and organisation moves work from this inventory.
shared/storage/inventory.py defines every option.
"""

from dataclasses import replace

from services.registers.records.awards import store as awards_store
from services.registers.records.committee import store as committee_store
from services.registers.records.custom_registers.store import erasure as custom_erasure
from shared.storage.inventory import Inventory, Personal, derived, located
from shared.storage.powers import Power

# Fields that a volunteer's data download leaves out.
_ABOUT_THE_FAMILY = (
    *("family_id", "village_id", "organisation_id", "organisation_path", "has_children"),
    *("guardian_consent", "visitors", "regrants", "_encrypted", "_lookups", "_retention"),
    *("confirmed_ids", "declined_ids", "confirm_member", "decline_member"),
    *("suspended_ids", "confirm_visitor"),
)
_PAIRING = Power(
    "pairing",
    "结对走访",
    "Paired for visits",
    collection="pairings",
    holder="volunteer_id",
    in_force={"status": "open"},
    suspended="suspended_ids",
    page="/desk/pairings",
)
_ADVISER = Power(
    "adviser",
    "权益岗协办人",
    "Adviser to a rights desk",
    collection="help_requests",
    holder="advisers.id",
    in_force={"advisers.0": {"$exists": True}, "locked_at": None},
    last_day="until",
    suspended="suspended_ids",
    organisation=None,
    page="/desk/members",
)
_POWERS = (
    Power(
        "desk_seat",
        "权益岗成员",
        "Rights desk member",
        collection="desk_members",
        holder="volunteer_id",
        in_force={"status": "active"},
        page="/desk/members",
    ),
    _ADVISER,
    replace(_ADVISER, collection="incidents"),
    _PAIRING,
    replace(_PAIRING, holder="visitors.volunteer_id"),
    replace(_PAIRING, holder="regrants.to_id"),
    replace(_PAIRING, holder="confirmed_ids"),
    replace(
        _PAIRING,
        holder="team_id",
        is_team=True,
        in_force={"status": "open", "family_id": None, "visitors.0": {"$exists": False}},
    ),
)

INVENTORY = Inventory(
    # A power is a field whose person (the holder) may open or change other people's data.
    powers=_POWERS,
    not_powers=(
        *("places.keeper_id", "tasks.owner_id"),  # they get reminders, and no access
        "left_off_names.volunteer_ids",
        "nominations.reviews.reviewer_id",  # records who reviewed
        *("lines.who", "service_histories.who", "nominations.nominee_members.member_id"),
        *("help_requests.excluded_people.person_id", "incidents.excluded_people.person_id"),
        "visit_pauses.excluded_people.person_id",
    ),
    # Documents about a person. After erasure, "pseudonymous" ones remain for totals and audits.
    # With on_merge="stay", a profile merge does not move them by itself. Downloads omit ``derived``
    # ones.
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
        Personal(
            "custom_rows",
            "自建台账记录",
            "Rows of custom registers",
            "pseudonymous",
            owner=("_people.volunteer_id",),
            describe=custom_erasure.describe_for_download,
            on_merge="stay",  # they are read as the kept profile's
        ),
        Personal(
            committee_store.CONTACTS,
            "执委、代表联系记录",
            "Committee contacts",
            "delete",
            on_merge="stay",
        ),
        derived("people", "_id"),
        derived("left_off_names", "_id", "volunteer_ids"),
        derived("alert_deliveries"),
        derived("service_histories", "who"),
        Personal(
            "desk_members",
            "权益岗任职记录",
            "Desk appointments",
            "pseudonymous",
            hidden=("notices", "_vacancy_notices"),
            on_merge="stay",
        ),
        # A pairing stays with its profile. The kept one may use it after "confirm_merged".
        Personal(
            "pairings",
            "结对记录",
            "Pairings",
            "pseudonymous",
            owner=("volunteer_id", "visitors.volunteer_id", "confirmed_ids"),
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
        derived("published_powers", "_id"),
    ),
    erasure_steps=(
        committee_store.erase_volunteer,
        awards_store.erase_nominee,
        custom_erasure.erase_volunteer,
    ),
    rebuilds={"custom_rows": custom_erasure.renew_digest},
    # Records that only name staff or hold free text. Erasure removes contact details from it.
    office=(
        "sole_decisions",
        "activities",
        "applications",
        "awards",
        "calls",
        "case_history",
        "committee_terms",
        "custom_registers",
        "expenses",
        "honours",
        "indicators",
        *("plans", "plan_drafts"),
        *("monitored_indicators", "venue_types"),
        "projects",
        "reported",
        "reports",
        *("office_notices", "returns"),
    ),
    # Erasure never reads these.
    exempt=(
        "published_calendar",
        "award_objections",  # encrypted, and linked to no account
        *("case_accesses", "case_counters", "case_releases"),
        *("case_files.chunks", "case_files.files", "case_files.pending"),
        *("families", "gifts"),  # encrypted, and linked to no account
        *("custom_reads", "custom_sums"),
        "forms",
        "help_requests",  # encrypted evidence, which must not reach the people it names
        "incidents",  # likewise
        "layouts",
        "months",
        "series",
        "held_sums",
        "throttles",
    ),
    # When an organisation moves: "rewrite" the stored path, "lookup" the organisation by id,
    # "replicate" from events, run "custom" code, or "stay" as a record of the past.
    located=(
        *located("custom", "published_powers"),  # published again when it differs
        *located("rewrite", "applications", "calls", "expenses", "places", "projects", "tasks"),
        *located("rewrite", "award_objections", "awards", "nominations", "reported", "reports"),
        *located("rewrite", "desk_members", "help_requests", "incidents", "visit_pauses"),
        *located("rewrite", "families", "gifts", "pairings", "screenings", "visits"),
        *located("rewrite", "committee_terms", "committee_members", "committee_duties"),
        *located("rewrite", "indicators"),
        *located("rewrite", "plans", "monitored_indicators", "venue_types"),
        *located("rewrite", "office_notices", "returns"),
        *located("rewrite", "custom_registers", "custom_rows"),
        *located("lookup", "custom_sums", "plan_drafts"),
        *located("lookup", "sole_decisions", "forms", "layouts"),
        *located("replicate", "people", "teams"),
        *located("custom", "lines", "months", "series", "service_histories"),  # follow_moves
        *located("custom", "held_sums"),
        *located("stay", "activities", "case_accesses", "case_history", "case_releases", "honours"),
    ),
    unlocated=(
        *("left_off_names", "published_calendar"),
        *("alert_deliveries", "case_counters", "committee_contacts", "custom_reads", "throttles"),
        *("case_files.chunks", "case_files.files", "case_files.pending"),
    ),
    move_steps=(awards_store.reassign_reviews,),
    # The Move out export includes these, and omits those in ``left_behind``.
    moved_out=(
        "custom_rows",
        *("committee_contacts", "monitored_indicators", "venue_types"),
        *("committee_duties", "committee_members", "committee_terms", "indicators"),
        *("office_notices", "places", "plans", "reported", "returns", "tasks"),
    ),
    left_behind=(
        *("left_off_names", "published_calendar"),
        *("custom_reads", "custom_registers", "custom_sums"),
        "published_powers",
        *("activities", "alert_deliveries", "applications", "award_objections", "awards"),
        *("calls", "case_accesses", "case_counters", "case_files.chunks", "case_files.files"),
        *("case_files.pending", "case_history", "case_releases", "desk_members", "expenses"),
        *("families", "forms", "gifts", "help_requests", "honours", "incidents"),
        *("layouts", "lines", "months", "nominations", "pairings", "people", "plan_drafts"),
        *("projects", "reports", "screenings", "sole_decisions", "teams", "throttles"),
        *("held_sums", "series", "service_histories", "visit_pauses", "visits"),
    ),
)
