"""Declare how each collection of the activities service refers to people and organisations.

Shared code reads this inventory to download or erase a person's data, merge duplicate profiles
and move organisations. For example, the entry for ``duty_entries`` gives its titles in a download,
and says that erasure deletes a person's entries and a merge moves them to the remaining profile.
shared/storage/inventory.py describes every option.
"""

from collections.abc import Sequence
from functools import partial
from typing import cast

from pymongo.client_session import ClientSession

from services.activities.core.programme.domain.charge import IN_FORCE
from services.activities.core.programme.store import search_index
from services.activities.core.programme.store.search_renewal import renew_search
from services.activities.core.sign_ups.domain.guardian_responses import without_guardians_responses
from services.activities.core.sign_ups.domain.questions import FORM_FIELDS
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.core.sign_ups.store.writer import SignUpWriter
from services.activities.workspace.erasure.store import erase_rota_spellings
from shared.storage.inventory import (
    Inventory,
    Located,
    Personal,
    Report,
    Same,
    derived,
    located,
)
from shared.storage.mongo import Db, transaction
from shared.storage.powers import Power


def _erase_reasons(database: Db, record_ids: Sequence[str]) -> None:
    """Erase reasons for cancelling."""
    rows = database["sign_ups"]
    person = {"$in": record_ids}
    rows.update_many({"volunteer_id": person, "status": "withdrawn"}, {"$set": {"reason": None}})
    # After a profile merge, ``originals`` has a copy of each profile's sign-up, with its reason.
    is_merged = {"originals.0": {"$exists": True}}
    rows.update_many(
        {"volunteer_id": person, **is_merged},
        {"$set": {"originals.$[part].reason": None}},
        array_filters=[{"part.status": "withdrawn"}],
    )


def _erase_guardians_responses(database: Db, record_ids: Sequence[str]) -> None:
    """Erase what a guardian answered on their children's sign-ups, and nothing else there."""
    rows = database["sign_ups"]
    person = {"$in": record_ids}

    def erase(key: str, session: ClientSession) -> None:
        if child := cast(SignUp | None, rows.find_one({"_id": key}, session=session)):
            query = {"volunteer_id": person, "shift_id": child["shift_id"]}
            own_rows = cast(list[SignUp], list(rows.find(query, session=session)))
            changes = without_guardians_responses(child, record_ids, own_rows)
            SignUpWriter(database).annotate({"_id": key}, {"$set": changes}, session)

    family = [{key: person} for key in ("guardian_id", "answered_by", "originals.guardian_id")]
    for key in rows.distinct("_id", {"$or": family, "volunteer_id": {"$nin": record_ids}}):
        transaction(database, partial(erase, key))


_EDITABLE = ["draft", "published"]
_POWERS = (
    Power(
        "in_charge",
        "活动的负责人",
        "In charge of an activity",
        collection="activities",
        holder="person_in_charge_id",
        in_force={"status": {"$in": _EDITABLE}, **IN_FORCE},
        page="/organise/in-charge/{holder_id}",
    ),
    Power(
        "was_in_charge",
        "可查看曾负责活动的名单",
        "Reads the rosters of finished activities",
        collection="activities",
        holder="person_in_charge_id",
        in_force={"status": {"$nin": _EDITABLE}, **IN_FORCE},
        page="",
    ),
)

INVENTORY = Inventory(
    powers=_POWERS,
    not_powers=(
        "agreement_acceptances.guardian_id",  # records who accepted
        "duties.person_in_charge_id",  # opens nothing; each day carries the power
        "places.cover.vacancy.recipient_id",  # records who was notified
        "left_off_names.volunteer_ids",
        "roster_views.owner",
    ),
    personal=(
        Personal(
            "people",
            "课程资格",
            "Course qualifications",
            "pseudonymous",
            drop=(
                "invited_at",
                "availability",
                "qualification_expiry",
                "calendar_fetch",
                "calendar_texts",
                "known_names",
                "known_phones",
                "name_starts",
            ),
            owner=("_id",),
            hidden=(
                "calendar_texts",
                "claimant_ids",
                "deleted_sign_up_revision",
                "agreement_requests",
                "work_handover_ids",
                "name_starts",
            ),
            on_merge="stay",
        ),
        Personal(
            "sign_ups",
            "报名和考勤",
            "Sign-ups and attendance",
            "retain",
            counts_if={"$or": [{"intervals.0": {"$exists": True}}, {"open": {"$ne": None}}]},
            drop=("device", "distance", "children_along", *FORM_FIELDS),
            on_merge="custom",
            same=Same(("shift_id",), "combined"),
            # ``covering`` names somebody else, whom a stand-in is never told.
            hidden=(
                *("pairs", "reassignments", "covering", "originals.covering"),
                *("code_presenters", "originals.code_presenters"),
            ),
        ),
        Personal(
            "agreement_acceptances",
            "已同意的志愿服务协议",
            "Service agreements accepted",
            "pseudonymous",
            owner=("volunteer_id", "guardian_id"),
            on_merge="stay",
        ),
        Personal(
            "roster_views",
            "保存的花名册筛选",
            "Saved roster filters",
            "delete",
            owner=("owner",),
            on_merge="stay",
        ),
        Personal(
            "messages",
            "发出的通知",
            "Messages sent",
            "pseudonymous",
            owner=("sent_by",),
            on_merge="stay",
        ),
        Personal(
            "duty_entries",
            "值班安排和请假",
            "Duty assignments and leave",
            "delete",
            on_merge="move",
            same=Same(("duty_id", "kind", "cell_id"), "grouped"),
        ),
        Personal(
            "remembered_names",
            "名单中的昵称和其他写法",
            "Nicknames and other spellings in lists",
            "delete",
            hidden=("name_start",),
            on_merge="stay",  # reading follows a merge, so its undo has nothing to move back
        ),
        Personal(
            "attendance_marks",
            "事后登记的考勤",
            "Attendance recorded afterwards",
            "pseudonymous",
            on_merge="move",
            same=Same(("shift_id",), "grouped"),
        ),
        Personal("invitations", "活动邀请", "Invitations", "delete", on_merge="stay"),
        Personal(
            "kiosk_codes",
            "签到号",
            "Kiosk code",
            "delete",
            owner=("_id",),
            hidden=("encrypted", "code_hash", "key_id"),
            on_merge="stay",
        ),
        derived("attendance_batches", "submitted_by"),
        derived("bulletins", "issued_by"),
        derived("generations", "_id"),
        derived("activities", "person_in_charge_id"),
        derived("duties", "person_in_charge_id"),
        derived("ledger_days"),
        derived("left_off_names", "_id", "volunteer_ids"),
        derived("merged_sign_ups"),
        derived("places", "cover.vacancy.recipient_id"),
        derived("teams", "leader_ids"),
        derived("published_powers", "_id"),
        derived("published_busy_days", "_id"),
        derived("api_keys", "created_by"),
    ),
    erasure_steps=(_erase_reasons, _erase_guardians_responses, erase_rota_spellings),
    rebuilds={"activities": renew_search},
    reports=(Report("duty_rotas", ("turns", "file_name", "unused_text")),),
    office=("cases", "duty_rotas", "kiosks", "looks", "news", "photos"),
    exempt=(
        "published_calendar",
        *("series", "shift_turnout"),
        "counting_rules",
        "duty_locks",
        "identity_rule",
        "kiosk_attempts",
        *("photo_files.chunks", "photo_files.files", "photo_files.pending"),
        "pictures",
        "search_entries",
    ),
    located=(
        *located("custom", "published_powers"),  # published again when it differs
        *located("rewrite", "activities", "bulletins", "cases", "duties", "news"),
        Located("sign_ups", "rewrite", ancestors="organisation_ids"),
        *located("custom", "series", "shift_turnout"),  # turnout/operations.py
        Located("looks", "rewrite", path="scope"),
        *located("lookup", "remembered_names", "roster_views"),
        *located("lookup", "api_keys", "attendance_batches"),
        *located("replicate", "people", "teams"),
        *located("stay", "ledger_days"),  # as in the ledger, whose rules the path selects
        search_index.LOCATED,
    ),
    move_steps=(search_index.move_entries,),
    unlocated=(
        "published_busy_days",
        "published_calendar",
        *("attendance_marks", "duty_entries", "duty_locks", "left_off_names"),
        "duty_rotas",
        "identity_rule",
        *("generations", "kiosk_attempts", "kiosk_codes", "kiosks"),
        *("agreement_acceptances", "counting_rules"),
        *("invitations", "merged_sign_ups", "messages", "pictures", "places"),
        *("photos", "photo_files.chunks", "photo_files.files", "photo_files.pending"),
    ),
    moved_out=("activities", "duties"),
    left_behind=(
        "published_calendar",
        *("attendance_batches", "attendance_marks", "duty_entries", "left_off_names"),
        *("series", "shift_turnout"),
        "counting_rules",
        *("duty_locks", "duty_rotas"),
        "identity_rule",
        *("bulletins", "ledger_days"),
        *("published_powers", "published_busy_days"),
        "remembered_names",
        *("agreement_acceptances", "api_keys", "cases", "invitations", "kiosk_attempts"),
        *("kiosk_codes", "kiosks", "looks", "merged_sign_ups", "messages", "news", "people"),
        *("photo_files.chunks", "photo_files.files", "photo_files.pending", "photos", "pictures"),
        *("generations", "places", "roster_views", "search_entries", "sign_ups", "teams"),
    ),
)
