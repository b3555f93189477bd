"""Declare how each collection of the hours service refers to people and organisations.

Shared code reads this inventory to download or erase a person's data, merge duplicate profiles
and move organisations. For example, the entry for ``honours`` gives its titles in a download, and
says that erasure retains a person's honours and a merge moves them to the remaining profile.
shared/storage/inventory.py describes every option.
"""

from collections.abc import Sequence

from services.hours.benefits.recognition.domain import evaluation_key, honour_key, training_key
from services.hours.core.ledger.store.approvals import reassign_approvals
from services.hours.reporting.handovers.store import describe_line
from services.hours.reporting.statistics.store.counts import LedgerCounts
from shared.storage.inventory import (
    NEVER_SAME,
    Inventory,
    Located,
    Personal,
    Same,
    derived,
    located,
)
from shared.storage.mongo import Db

_ACCOUNT = "volunteer:"


def _delete_device_traces(database: Db, record_ids: Sequence[str]) -> None:
    attendances = database["journals"].distinct(
        "attendance_id", {"volunteer_id": {"$in": record_ids}}
    )
    database["traces"].delete_many({"_id": {"$in": attendances}})


def _move_counts(database: Db) -> int:
    return LedgerCounts(database).follow_moves()


INVENTORY = Inventory(
    not_powers=(
        "currency_journals.lines.purse",
        "findings.people",
        "left_off_names.volunteer_ids",
    ),
    personal=(
        Personal(
            "journals",
            "时长明细",
            "Hours",
            "retain",
            on_merge="custom",
            same=Same(("check_in_at", "check_out_at"), "combined"),
            immutable=True,
        ),
        Personal(
            "currency_journals",
            "时间币明细",
            "Time credits",
            "retain",
            owner=("lines.purse",),
            on_merge="custom",
            same=NEVER_SAME,
            prefix=_ACCOUNT,
            immutable=True,
        ),
        Personal(
            "certificates",
            "服务证明",
            "Certificates",
            "retain",
            on_merge="move",
            same=NEVER_SAME,
            immutable=True,
        ),
        Personal(
            "back_entries", "补录", "Back-entries", "retain", on_merge="move", same=NEVER_SAME
        ),
        Personal(
            "corrections", "更正申请", "Corrections", "retain", on_merge="move", same=NEVER_SAME
        ),
        Personal(
            "approvals",
            "超限时长",
            "Extra hours",
            "retain",
            on_merge="custom",
            same=Same(("date",), "combined"),
        ),
        Personal("honours", "荣誉", "Honours", "retain", on_merge="move", same=Same(honour_key)),
        # Passes of courses are recomputed by the activities service.
        Personal(
            "trainings",
            "培训",
            "Training",
            "retain",
            on_merge="move",
            same=Same(training_key),
            merge_only={"by": {"$ne": ""}},
        ),
        Personal(
            "evaluations",
            "评价",
            "Evaluations",
            "retain",
            on_merge="move",
            same=Same(evaluation_key),
            hidden=("said_by", "standing"),
        ),
        Personal(
            "star_applications",
            "星级申请",
            "Star applications",
            "retain",
            on_merge="move",
            same=NEVER_SAME,
        ),
        Personal(
            "custody", "记录转移", "Transfers", "pseudonymous", on_merge="move", same=NEVER_SAME
        ),
        Personal(
            "objections",
            "公示异议",
            "Objections",
            "pseudonymous",
            on_merge="move",
            same=NEVER_SAME,
            hidden=("_id", "by", "reason"),
        ),
        Personal("freezes", "时间币冻结", "Wallet freezes", "pseudonymous", on_merge="stay"),
        Personal(
            "reservations",
            "兑换记录",
            "Reservations",
            "pseudonymous",
            on_merge="move",
            same=NEVER_SAME,
            hidden=("code",),
        ),
        Personal(
            "unidentified",
            "待核实身份的时长",
            "Hours awaiting an ID",
            "retain",
            drop=("device", "distance"),
            on_merge="custom",
            same=NEVER_SAME,
        ),
        # Reported hours stay with the profile that the other platform was given. A merge then shows
        # up as a correction to make on that platform.
        Personal(
            "handover_lines",
            "报送给其他平台的时长",
            "Hours handed over to other platforms",
            "pseudonymous",
            on_merge="stay",
            describe=describe_line,
        ),
        derived("people", "_id"),
        derived("registrations", "_id"),
        derived("accounts", "_id", prefix=_ACCOUNT),
        derived("purses", "_id", prefix=_ACCOUNT),
        derived("back_entry_batches", "waiting.volunteer_id"),
        derived("findings", "people"),
        derived("notices", "lines.volunteer_id"),
        derived("left_off_names", "_id", "volunteer_ids"),
        derived("trial_lines"),
        derived("counted_subjects"),
        derived("activities", "person_in_charge_id"),
        derived("teams", "leader_ids"),
        derived("api_keys", "created_by"),
    ),
    erasure_steps=(_delete_device_traces,),
    office=(
        "sole_decisions",
        *("case_history", "certificate_prints", "exports", "offers", "reads", "reminders"),
        *("rules", "traces", "trials"),
        *("handover_templates", "handovers"),
    ),
    exempt=(
        *("counted_blocks", "head_counts", "series"),
        *("calendar", "followed", "issuers", "knocks", "looks", "seals", "signing_keys"),
        *("proofs", "proofs.chunks", "proofs.files", "proofs.pending"),
        *("clock_confirmations", "counting_rules", "identity_rule", "published_calendar"),
    ),
    located=(
        *located("rewrite", "activities", "back_entries", "corrections", "findings", "freezes"),
        *located("rewrite", "back_entry_batches", "notices", "objections", "star_applications"),
        Located("custody", "rewrite", path="to_path"),
        Located("rules", "rewrite", path="path"),
        Located("trials", "rewrite", path="path"),
        *located(
            "lookup",
            "sole_decisions",
            "accounts",
            "certificates",
            "evaluations",
            "exports",
            "honours",
        ),
        *located("lookup", "issuers", "offers", "purses", "reservations", "signing_keys"),
        *located("lookup", "head_counts", "trainings"),
        *located("lookup", "api_keys", "handover_templates"),
        *located("replicate", "people", "teams"),
        *located("custom", "approvals", "counted_subjects", "series"),
        *located("stay", "case_history", "currency_journals", "journals", "registrations"),
        *located("stay", "handover_lines", "trial_lines", "unidentified"),
    ),
    unlocated=(
        *("counted_blocks", "handovers", "left_off_names"),
        *("calendar", "followed", "knocks", "looks", "reads", "reminders", "seals", "traces"),
        *("proofs", "proofs.chunks", "proofs.files", "proofs.pending"),
        *(
            "clock_confirmations",
            "counting_rules",
            "identity_rule",
            "published_calendar",
            "certificate_prints",
        ),
    ),
    move_steps=(reassign_approvals, _move_counts),
    moved_out=("honours", "journals", "trainings"),
    left_behind=(
        *("back_entry_batches", "left_off_names"),
        *("handover_lines", "handover_templates", "handovers"),
        *("counted_blocks", "counted_subjects", "head_counts", "series"),
        *("accounts", "activities", "api_keys", "approvals", "back_entries", "calendar"),
        *("case_history", "certificate_prints", "certificates", "clock_confirmations"),
        *("corrections", "currency_journals", "custody", "evaluations", "exports", "findings"),
        *("followed", "freezes", "issuers", "knocks", "looks", "notices", "objections", "offers"),
        *("people", "proofs", "proofs.chunks", "proofs.files", "proofs.pending"),
        *("published_calendar", "purses", "reads", "registrations", "reminders", "reservations"),
        *("rules", "seals", "signing_keys", "sole_decisions", "star_applications", "teams"),
        *("counting_rules", "identity_rule", "traces", "trial_lines", "trials", "unidentified"),
    ),
)
