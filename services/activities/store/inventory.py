"""The collections of the activities service, by the personal data they hold."""

from shared.storage.inventory import Inventory, Personal, derived

INVENTORY = Inventory(
    personal=(
        Personal("people", "课程资格", "Course qualifications", "pseudonymous", owner=("_id",)),
        Personal(
            "sign_ups",
            "报名和考勤",
            "Sign-ups and attendance",
            "pseudonymous",
            on_merge="custom",
            hidden=("pairs",),
        ),
        Personal(
            "roster_views", "保存的花名册筛选", "Saved roster filters", "delete", owner=("owner",)
        ),
        Personal("messages", "发出的通知", "Messages sent", "pseudonymous", owner=("sent_by",)),
        Personal("invitations", "活动邀请", "Invitations", "delete"),
        derived("activities", "person_in_charge_id"),
        derived("merged_sign_ups"),
        derived("teams", "leader_ids"),
    ),
    office=("cases", "looks", "news"),
    exempt=("photos", "pictures", "places"),
)
