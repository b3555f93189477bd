"""The collections of the volunteers service, by the people and organisations they name.

Data downloads, erasure, profile merges and organisation moves work from this inventory.
shared/storage/inventory.py describes every option.
"""

from shared.storage.inventory import NEVER_SAME, Inventory, Personal, Report, derived, located
from shared.storage.powers import Power

_SECRETS = (
    *("identity", "password_hash", "sign_in_code", "second_factor", "second_factor_offered"),
    *("former_identities", "former_account_ids", "set_aside", "unconfirmed", "check_number"),
    *("has_confirmed_password", "invitation"),
)
# Hidden, or a relative with the volunteer's phone could download a note about domestic violence.
_NOTES = ("sealed_notes", "office_notes", "imported_remarks")
_SEARCH_FIELDS = ("sort_name", "name_pieces", "phone_reversed", "ancestors")

_HAND_OVER_PARTIES = ("hand_over.predecessor_id", "hand_over.successor_id")

_POWERS = (
    Power(
        "role",
        "工作角色",
        "Staff role",
        collection="people",
        holder="_id",
        in_force={"grants.0": {"$exists": True}},
        organisation="grants.organisation_id",
        page="/office/grants?volunteer_id={holder_id}",
    ),
    Power(
        "team_leader",
        "服务队队长",
        "Team leader",
        collection="teams",
        holder="leader_ids",
        in_force={"status": "active"},
        page="/office/teams/{id}",
    ),
    Power(
        "guardian",
        "儿童的监护人",
        "Guardian of a child",
        collection="people",
        holder="guardian_links.guardian_id",
        in_force={"status": {"$ne": "left"}},
        page="/office/people/{id}/guardians",
    ),
)

INVENTORY = Inventory(
    powers=_POWERS,
    not_powers=(
        *(f"staff_invitations.{path}" for path in _HAND_OVER_PARTIES),
        *("accesses.about", "claims.account_id", "claims.record_id"),
        *("left_off_names.volunteer_ids", "own_codes.volunteer_ids", "saved_searches.owner"),
    ),
    personal=(
        Personal(
            "people",
            "个人资料",
            "Profile",
            "pseudonymous",
            owner=("_id",),
            hidden=(*_SECRETS, *_SEARCH_FIELDS, "claimant_ids", "approves_until", *_NOTES),
            on_merge="stay",
        ),
        Personal(
            "sessions",
            "登录设备",
            "Signed-in devices",
            "delete",
            hidden=("_id", "secret", "spent"),
            on_merge="stay",
        ),
        Personal(
            "wechat_links", "微信绑定", "WeChat link", "delete", owner=("_id",), on_merge="stay"
        ),
        derived("pending_sign_ins", erasure="delete"),
        Personal("sign_ins", "登录记录", "Sign-ins", "delete", hidden=("place",), on_merge="stay"),
        Personal(
            "accesses",
            "访问记录",
            "Access log",
            "pseudonymous",
            owner=("about",),
            hidden=("about",),
            on_merge="stay",
        ),
        # A download with pending claims would show a claimant that there is a record.
        derived("claims", "record_id", "account_id", erasure="delete"),
        derived("own_codes", "volunteer_ids", erasure="delete"),
        Personal(
            "earlier_hours",
            "导入的历史时长",
            "Imported hours",
            "retain",
            immutable=True,
            on_merge="stay",
        ),
        derived("credits"),
        derived("held_powers"),
        derived("busy_days", "_id"),
        derived("preferences", "_id", erasure="delete"),
        derived("star_awards", "_id"),
        derived("course_passes"),
        derived("left_off_names", "_id", "volunteer_ids"),
        Personal(
            "saved_searches",
            "常用查询",
            "Saved searches",
            "delete",
            owner=("owner",),
            on_merge="move",
            same=NEVER_SAME,
        ),
        Personal(
            "office_messages",
            "发出的群发通知",
            "Group messages sent",
            "pseudonymous",
            owner=("sent_by",),
            on_merge="stay",
        ),
        Personal(
            "staff_invitations",
            "工作邀请",
            "Staff invitations",
            "pseudonymous",
            owner=("by", "used_by", "revoked_by", *_HAND_OVER_PARTIES),
            hidden=("token_hash",),
            on_merge="stay",
        ),
        Personal(
            "api_keys",
            "创建的 API 密钥",
            "API keys created",
            "pseudonymous",
            owner=("created_by",),
            hidden=("secret_hash", "minute", "requests", "reads"),
            on_merge="stay",
        ),
        derived("api_key_uses", "by"),
        derived("teams", "leader_ids"),
    ),
    office=(
        "sole_decisions",
        "hour_imports",
    ),
    reports=(Report("hour_imports", ("summary", "file_name")),),
    exempt=(
        "counting_rules",
        "data_requests",
        "generation_checks",
        "sending",
        "setup",
        "throttles",
        "trees",
    ),
    located=(
        *located("lookup", "sole_decisions", "staff_invitations", "hour_imports", "saved_searches"),
        *located("lookup", "api_keys"),
        *located("custom", "people", "teams"),  # reorganisation/operations.py publishes the change
        *located("stay", "accesses", "claims", "earlier_hours", "office_messages"),
        *located("replicate", "held_powers"),
    ),
    unlocated=(
        *("course_passes", "credits", "data_requests", "own_codes", "sending", "sessions"),
        *("counting_rules", "preferences", "star_awards"),
        *("busy_days", "left_off_names", "setup", "sign_ins", "throttles", "trees"),
        *("api_key_uses", "generation_checks", "pending_sign_ins", "wechat_links"),
    ),
    moved_out=("people", "preferences", "teams"),
    left_behind=(
        "generation_checks",
        *("accesses", "api_key_uses", "api_keys", "claims", "course_passes", "credits"),
        *("data_requests", "earlier_hours", "hour_imports", "office_messages", "own_codes"),
        *("pending_sign_ins", "saved_searches", "sending", "sessions", "setup", "sign_ins"),
        *("sole_decisions", "staff_invitations", "throttles", "trees", "wechat_links"),
        *("busy_days", "counting_rules", "held_powers", "left_off_names", "star_awards"),
    ),
)
