"""One realistic payload for each event type."""

from datetime import UTC, datetime
from typing import Any

from tests.contracts.examples_activities import ACTIVITY_EXAMPLES, END, START

AT = datetime(2026, 11, 21, 1, 0, tzinfo=UTC)

_IMPORT = {
    "import_id": "i1",
    "volunteer_id": "v1",
    "organisation_id": "o1",
    "organisation_path": "/o1/",
    "source": "志愿汇",
}
_AMOUNT = {"date": "2019-03-05", "title": "敬老探访", "minutes": 150}
_VOLUNTEER: dict[str, Any] = {
    "volunteer_id": "v1",
    "number": "V000001",
    "name": "张三丰",
    "pinyin": ["zhangsanfeng"],
    "sex": "female",
    "birth_date": "1960-02-29",
    "phone": None,
    "email": None,
    "wants_email": False,
    "language": "zh",
    "status": "active",
    "organisation_id": "o1",
    "organisation_path": "/o1/",
    "team_ids": [],
    "qualifications": [],
    "revision": 1,
}
_HOURS: dict[str, Any] = {
    "journal_id": "j1",
    "attendance_id": "t1",
    "volunteer_id": "v1",
    "activity_id": "a1",
    "activity_title": "重阳敬老",
    "shift_id": "s1",
    "organisation_id": "o1",
    "organisation_path": "/o1/",
    "check_in_at": START,
    "check_out_at": END,
    "minutes": 180,
    "explanation": {"zh": "全程在场。", "en": "Present all the time."},
    "attendance_revision": 1,
    "kind": "环境保护",
}
_CERTIFICATE: dict[str, Any] = {
    "certificate_number": "20261121-7K3M9Q2XAB",
    "volunteer_id": "v1",
    "issuer_id": "o1",
    "issuer": "东门街道妇联",
    "first_day": "2026-01-01",
    "last_day": "2026-11-21",
    "issued_on": "2026-11-21",
    "reason": "考勤已更正",
}
_CREDIT: dict[str, Any] = {
    "volunteer_id": "v1",
    "journal_id": "t1-000",
    "activity_id": "a1",
    "activity_title": "重阳敬老",
    "reason": "当天没有看到她",
}
_CORRECTION: dict[str, Any] = {
    "correction_id": "c1",
    "volunteer_id": "v1",
    "activity_id": "a1",
    "activity_title": "重阳敬老",
    "shift_id": "s1",
    "check_in_at": START,
    "check_out_at": END,
}
_RESERVATION: dict[str, Any] = {
    "reservation_id": "r1",
    "volunteer_id": "v1",
    "title": "洗衣液",
    "place": "东门街道积分超市",
    "minutes": 120,
}
_HONOUR: dict[str, Any] = {
    "honour_id": "h1",
    "volunteer_id": "v1",
    "title": "年度优秀志愿者",
    "unit": "东门街道",
    "date": "2026-11-21",
    "level": "county",
    "organisation_id": "o1",
    "organisation_path": "/o1/",
}
_OFFICE_NOTICE = {
    "volunteer_id": "v1",
    "title": "关于报送全年工作数据的通知",
    "organisation": "柯桥区妇联",
    "last_day": "2026-11-30",
    "case_url": "/desk/returns/c1",
}
_CASE: dict[str, Any] = {
    "case_id": "c1", "kind": "place", "title": "青禾村妇女之家", "year": None,
    "organisation_id": "o1", "organisation_path": "/o1/", "status": "open", "address": "青禾村8号",
    "place": {"latitude": 29.45, "longitude": 119.89, "radius": 100}, "revision": 1,
}  # fmt: skip
_TRAINING = {"training_id": "7a" * 12, "volunteer_id": _HONOUR["volunteer_id"], "title": "急救培训"}
_DATA_REQUEST = {"request_id": "r1", "volunteer_id": "v1", "record_ids": ["v1"]}

EXAMPLES: dict[str, dict[str, Any]] = {
    **ACTIVITY_EXAMPLES,
    "volunteers.volunteer_registered": _VOLUNTEER,
    "volunteers.volunteer_changed": {**_VOLUNTEER, "change": "details"},
    "volunteers.organisation_changed": {
        "organisation_id": "o1",
        "name": "东门街道",
        "level": "town",
        "code": "440303001",
        "parent_id": None,
        "path": "/o1/",
        "status": "active",
        "revision": 1,
    },
    "volunteers.site_changed": {
        "site_id": "site",
        "name": "东门妇联",
        "name_en": "",
        "colour": "red",
        "welcome": "邻里互助，从一小时开始。",
        "welcome_en": "",
        "contact": "0755-12338",
        "filing": "粤ICP备00000000号",
        "police_filing": "粤公网安备44000000000000号",
        "logo": None,
        "logo_version": "",
        "hidden_areas": ["rewards"],
        "revision": 1,
    },
    "volunteers.branch_site_changed": {
        "site_id": "o2",
        "name": "东区妇联",
        **dict.fromkeys(("name_en", "colour", "welcome", "welcome_en", "logo", "logo_version")),
        "contact": "0755-12338",
        "hidden_areas": [],
        "revision": 1,
    },
    "notifications.live_confirmed": {
        "restore_id": "r1",
        "by": "v2",
        "at": "2026-11-21T01:00:00.000Z",
    },
    "notifications.preferences_changed": {
        "volunteer_id": "v1",
        "preferences": {"language": None, "email": {}, "sms": False, "wechat": None},
        "revision": 1,
    },
    "notifications.sending_changed": {
        "channel": "sms",
        "codes": True,
        "by": "v2",
        "revision": 1,
    },
    "volunteers.team_changed": {
        "team_id": "t1",
        "name": "巾帼志愿服务队",
        "organisation_id": "o1",
        "organisation_path": "/o1/",
        "leader_ids": ["v1"],
        "status": "active",
        "revision": 1,
    },
    "hours.hours_credited": _HOURS,
    "hours.hours_corrected": {**_HOURS, "minutes_before": 200, "reason": "签退时间有误"},
    "volunteers.earlier_hours_decided": {
        **_IMPORT,
        "rows": [{**_AMOUNT, "key": "k1", "source": "志愿汇", "honorary": False}],
        "submitted_by": "v2",
        "approved_by": "v3",
        "bank": {"key": "k2", "deposited_minutes": 150, "spent_minutes": 60},
        "reason": None,
    },
    "hours.earlier_hours_credited": {
        **_IMPORT,
        "minutes": 150,
        "entries": [{**_AMOUNT, "journal_id": "e1-000"}],
        "star": None,
    },
    "hours.earlier_hours_reversed": {
        **_IMPORT,
        "minutes": 150,
        "entries": [{**_AMOUNT, "journal_id": "e1-001", "minutes": 0}],
        "reason": "表格有误",
    },
    "hours.star_reached": {"volunteer_id": "v1", "star": 1, "minutes": 6000},
    "hours.credit_held": {**_CREDIT, "minutes": 120},
    "hours.held_credit_decided": {**_CREDIT, "verdict": "dismissed"},
    "hours.hours_viewed": {"reader_id": "v2", "volunteer_ids": ["v1"]},
    "hours.clock_confirmed": {"confirmation_id": "c1", "time": "2026-11-21T01:00:00.000Z"},
    "activities.busy_days_changed": {
        "volunteer_id": "v1",
        "spans": [{"first_day": "2026-11-28", "last_day": "2026-11-28", "parts": ["morning"]}],
        "revision": 1,
    },
    "activities.name_choice_requested": {
        "volunteer_id": "v1",
        "is_left_off": True,
        "revision": 1,
        "by": "v2",
    },
    "volunteers.name_restored": {"volunteer_id": "v1"},
    "activities.left_off_names_changed": {
        "list_id": "v1",
        "sealed_digests": [],
        "volunteer_ids": ["v1"],
        "revision": 1,
    },
    "hours.identity_rule_changed": {
        "rule_id": "identity_required",
        "default": True,
        "organisations": {"6650a1b2c3d4e5f601234567": False},
        "revision": 2,
    },
    "hours.counting_rules_changed": {
        "rules_id": "counting_rules",
        "defaults": {"grace_before": 15, "step": 1, "rounding": "down", "day_limit": 480},
        "periods": [{"organisation_id": "o1", "first": "2027-01-01", "values": {"step": 30}}],
        "revision": 1,
    },
    "hours.calendar_changed": {
        "calendar_id": "published_calendar",
        "overrides": {"2027-02-08": False},
        "revision": 1,
    },
    "hours.purse_frozen": {"volunteer_id": "v1", "reason": "正在核实代签到"},
    "hours.purse_unfrozen": {"volunteer_id": "v1", "reason": "已核实，无误"},
    "hours.correction_filed": _CORRECTION,
    "hours.correction_requested": _CORRECTION,
    "hours.correction_checked": {**_CORRECTION, "finding": "名单上有她的签名。"},
    "hours.correction_decided": {**_CORRECTION, "verdict": "accepted", "reason": "名单属实"},
    "hours.minutes_received": {
        "volunteer_id": "v1",
        "number": "V000002",
        "minutes": 90,
        "reason": "谢谢您",
    },
    "volunteers.sign_in_code_issued": {
        "volunteer_id": "v1",
        "issued_by": "v2",
        "organisation": "东区妇联",
    },
    "volunteers.password_code_requested": {
        "volunteer_id": "v1",
        "by": "sms",
        "code": "301942",
        "until": "2026-11-21T01:10:02.000+00:00",
    },
    "volunteers.renewal_reused": {"volunteer_id": "v1"},
    "volunteers.number_changed": {
        "volunteer_id": "v1",
        "number": "100000000016",
        "number_before": "100000000024",
        "is_undone": False,
    },
    "volunteers.profiles_merged": {"volunteer_id": "v1", "number": "100000000016"},
    "volunteers.profiles_separated": {"volunteer_id": "v1", "number": "100000000016"},
    "volunteers.sign_in_changed": {
        "volunteer_id": "v1",
        "what": "email",
        "email_before": "zhang@example.cn",
    },
    "volunteers.wechat_link_changed": {
        "volunteer_id": "v1",
        "account_id": "wx0123456789abcdef/1",
        "open_id": "oLVPpjqs9BhvzwPj5A-vTYAX3GLc",
        "revision": 1,
    },
    "volunteers.generation_started": {
        "volunteer_id": "v1",
        "generation": 1795222800,
        "not_before": "2026-11-21T01:00:02.000+00:00",
    },
    "volunteers.generations_published": {"as_of": "2026-11-21T01:00:00.000+00:00"},
    "volunteers.access_ended": {
        "volunteer_id": "v1",
        "session_id": None,
        "before": "2026-11-21T01:00:02.000+00:00",
        "until": "2026-11-21T01:15:02.000+00:00",
    },
    "hours.back_entry_batch_changed": {
        "batch_id": "b1",
        "status": "approved",
        "lines": [{"back_entry_id": "e1", "attendance_id": "e1", "status": "approved"}],
        "revision": 2,
    },
    "hours.back_entry_declined": {
        "volunteer_id": "v1",
        "back_entry_id": "b1",
        "activity_id": "a1",
        "activity_title": "重阳敬老",
        "number": "V000002",
        "check_in_at": START,
        "check_out_at": END,
        "reason": "签名不清",
    },
    "hours.correction_accepted": {
        **_CORRECTION,
        "attendance_id": "t1",
        "decided_by": "v2",
        "reason": "名单属实",
    },
    "hours.successor_changed": {"organisation_id": "o1", "successor_id": "o2", "revision": 1},
    "hours.transfer_decided": {
        "volunteer_id": "v1",
        "organisation": "西门街道妇联",
        "verdict": "accepted",
        "reason": "欢迎",
    },
    "hours.offer_reserved": {**_RESERVATION, "code": "7K3M9Q", "last_day": "2026-11-28"},
    "activities.people_searched": {"reader_id": "v2", "volunteer_ids": ["v1"]},
    "volunteers.guardian_linked": {
        "volunteer_id": "v1",
        "child_number": "330102000000000018",
        "added_by_name": "陈秀英",
    },
    "volunteers.organisation_reorganised": {
        "volunteer_id": "v1",
        "organisation": "东湖街道妇联",
        "change": "merged",
    },
    "volunteers.role_removed": {
        "volunteer_id": "v1",
        "role": "organiser",
        "organisation": "东湖街道妇联",
    },
    "volunteers.work_handed_over": {
        "hand_over_id": "h1",
        "predecessor_id": "v1",
        "predecessor_revision": 1,
        "successor_id": "v2",
        "successor_revision": 2,
        "by": "v1",
        "at": "2026-05-04T08:00:00+00:00",
        "organisation_ids": ["o1"],
        "parts": ["roles", "desk", "charge", "papers"],
    },
    "volunteers.work_handover_changed": {
        "volunteer_id": "v1",
        "change": "offered",
        "organisation": "东湖街道妇联",
        "case_url": "/me/hand-over",
    },
    "volunteers.team_member_added": {
        "volunteer_id": "v1",
        "team_id": "t1",
        "team_name": "巾帼队",
        "added_by_name": "陈秀英",
    },
    "volunteers.office_message_sent": {
        "message_id": "m1",
        "volunteer_id": "v1",
        "title": "急救复训",
        "message": "请于本月内参加复训。",
        "organisation": "东门街道妇联",
    },
    "activities.invitation_sent": {
        "invitation_id": "i1",
        "volunteer_id": "v1",
        "activity_id": "a1",
        "activity_title": "重阳敬老",
        "shift_id": "s1",
        "address": "东门敬老院",
        "start": START,
        "end": END,
        "message": "",
    },
    "hours.offer_fetched": _RESERVATION,
    "hours.offer_returned": {**_RESERVATION, "reason": None},
    "hours.honour_awarded": _HONOUR,
    "hours.training_revoked": {**_TRAINING, "reason": "他人代为上课", "decision": 1},
    "hours.training_reinstated": {**_TRAINING, "reason": "经核实为本人", "decision": 2},
    "hours.honour_year_corrected": {**_HONOUR, "for_year": 2025, "year_correction": 1},
    "hours.honour_revoked": {**_HONOUR, "reason": "重复登记"},
    "registers.volunteer_nominated": {
        "nomination_id": "n1",
        "volunteer_id": "v1",
        "title": "三八红旗手",
    },
    "registers.service_summary_requested": {
        "nomination_id": "n1",
        "volunteer_ids": ["v1"],
        "request": 1,
    },
    "hours.service_summarised": {
        "nomination_id": "n1",
        "request": 1,
        "minutes": 6000,
        "training_minutes": 90,
        "trainings": ["急救培训"],
        "star": 1,
        "sex": "female",
        "birth_date": "1968-03-08",
    },
    "registers.honour_decided": {
        "honour_id": "n1",
        "volunteer_id": "v1",
        "title": "三八红旗手",
        "unit": "县妇联",
        "level": "county",
        "date": "2026-03-08",
        "revocation_reason": None,
    },
    "hours.star_declined": {"volunteer_id": "v1", "star": 2, "reason": "材料不全"},
    "hours.records_requested": {
        "volunteer_id": "v1",
        "organisation": "柯桥区妇联",
        "first_day": "2026-11-01",
        "last_day": "2026-11-30",
    },
    "hours.record_due": {
        "volunteer_id": "v1",
        "activity_id": "a1",
        "activity_title": "重阳敬老",
        "due": "2026-11-20",
        "late": False,
    },
    "volunteers.download_requested": {**_DATA_REQUEST, "public_key": "CQ" + "A" * 41 + "="},
    "volunteers.erasure_requested": {
        **_DATA_REQUEST,
        "revision": 3,
        "contacts": ["+8613800138000"],
        "own_records_only": False,
    },
    "activities.activities_data_processed": {"request_id": "r1", "retained": 0},
    "hours.hours_data_processed": {"request_id": "r1", "retained": 0},
    "notifications.notifications_data_processed": {"request_id": "r1", "retained": 0},
    "registers.registers_data_processed": {"request_id": "r1", "retained": 0},
    **{
        f"{service}.{service}_use_queried": {
            "import_id": "i1",
            "check_id": "c1",
            "part": 0,
            "kind": kind,
            "record_ids": ["r1"],
            "revisions": [0],
        }
        for service, kind in (
            ("volunteers", "person"),
            ("activities", "activity"),
            ("registers", "venue"),
        )
    },
    **{
        f"{service}.{service}_use_reported": {
            "import_id": "i1",
            "check_id": "c1",
            "part": 0,
            "uses": [{"record_id": "r1", "reason": "sign_up"}],
        }
        for service in ("activities", "hours", "notifications", "registers")
    },
    "registers.case_changed": _CASE,
    "registers.tasks_due": {"volunteer_id": "v1", "titles": ["讲座"], "last_day": "2026-11-30"},
    "registers.projects_due": {"volunteer_id": "v1", "titles": ["项目"], "last_day": "2026-11-30"},
    "registers.calls_due": {"volunteer_id": "v1", "titles": ["公益创投"], "last_day": "2026-11-30"},
    **{
        f"registers.{name}": {
            "volunteer_id": "v1",
            "number": "事2026-0001",
            "case_url": "/desk/incidents/c1",
        }
        for name in ("danger_reported", "incident_reported", "alert_unanswered")
    },
    "registers.alert_ended": {"volunteer_id": "v1", "number": "事2026-0001", "sequence": 2},
    "notifications.alert_delivery_changed": {
        "case_id": "c1",
        "volunteer_id": "v1",
        "started": 1,
        "channel": "sms",
        "outcome": "sent",
        "revision": 2,
    },
    "registers.work_arrived": {
        "volunteer_id": "v1",
        "number": "求2026-0001",
        "case_url": "/desk/requests/c1",
    },
    "registers.adviser_invited": {
        "volunteer_id": "v1",
        "number": "求2026-0001",
        "case_url": "/desk/requests/c1",
    },
    "registers.case_opened": {
        "volunteer_id": "v1",
        "number": "求2026-0001",
        "case_url": "/desk/requests/c1",
    },
    "registers.paused_volunteer_returned": {
        "volunteer_id": "v1",
        "number": "停2026-0001",
        "case_url": "/desk/visit-pauses/c1",
    },
    "registers.pause_moved_up": {
        "volunteer_id": "v1",
        "number": "停2026-0001",
        "case_url": "/desk/visit-pauses/c1",
    },
    "registers.hand_over_offered": {
        "volunteer_id": "v1",
        "number": "求2026-0001",
        "case_url": "/desk/requests/c1",
    },
    "registers.hand_over_declined": {
        "volunteer_id": "v1",
        "number": "求2026-0001",
        "case_url": "/desk/requests/c1",
    },
    "registers.desk_changed": {
        "volunteer_id": "v1",
        "change": "propose",
        "organisation": "青禾镇妇联",
        "number": "V0000002",
        "case_url": "/desk/members/c1",
    },
    "registers.family_duplicated": {
        "volunteer_id": "v1",
        "number": "家2026-0001",
        "case_url": "/desk/families/c1",
    },
    "registers.grant_repeated": {
        "volunteer_id": "v1",
        "number": "慰2026-0001",
        "case_url": "/desk/gifts/c1",
    },
    "registers.grant_stopped": {
        "volunteer_id": "v1",
        "number": "慰2026-0001",
        "case_url": "/desk/gifts/c1",
    },
    "registers.pairing_confirmed": {"volunteer_id": "v1", "number": "结2026-0001"},
    "registers.visit_hours_rejected": {
        "visit_id": "c1",
        "volunteer_id": "v1",
        "number": "访2026-0001",
        "date": "2026-09-28",
    },
    "registers.visit_hours_decided": {
        "visit_id": "c1",
        "volunteer_id": "v1",
        "organisation_id": "o1",
        "organisation_path": "/o1/",
        "started_at": "2026-11-21T01:00:00.000Z",
        "ended_at": "2026-11-21T01:50:00.000Z",
        "confirmed_by": "v2",
        "void": False,
        "revision": 1,
    },
    "registers.desk_account_changed": {"volunteer_id": "v1", "number": "V0000002"},
    "registers.desk_vacated": {
        "volunteer_id": "v1",
        "organisation": "东镇妇联",
        "state": "waiting_until",
        "last_day": "2026-11-21",
    },
    "registers.desk_work_due": {
        "volunteer_id": "v1",
        "counts": {"new": 2, "due_soon": 1, "overdue": 0, "offered": 0, "overdue_elsewhere": 0},
    },
    **{
        f"registers.office_notice_{name}": _OFFICE_NOTICE
        for name in ("sent", "repeated", "extended", "withdrawn")
    },
    "registers.return_changed": _OFFICE_NOTICE,
    "registers.return_rejected": {**_OFFICE_NOTICE, "reason": "数字与台账不符"},
    "registers.places_unused": {"volunteer_id": "v1", "titles": ["妇女之家"], "days": 60},
    "volunteers.api_key_changed": {
        "key_id": "k1",
        "name": "街道网站",
        "secret_hash": "5e" * 32,
        "organisation_id": "o1",
        "permissions": ["activities:read"],
        "created_by": "v1",
        "creator_number": "V000001",
        "expires_at": END,
        "is_revoked": False,
        "revision": 1,
    },
    **{
        f"{service}.{service}_key_used": {
            "key_id": "k1",
            "method": "GET",
            "path": f"/api/v1/{path}",
        }
        for service, path in (
            ("volunteers", "teams"),
            ("activities", "rosters"),
            ("hours", "hours/totals"),
        )
    },
    **{
        f"{service}.{service}_powers_changed": {
            "volunteer_id": "v1",
            "powers": [{"kind": kind, "organisation_id": "o1", "zh": zh, "en": en, "page": page}],
            "revision": 1,
        }
        for service, kind, zh, en, page in (
            ("activities", "in_charge", "活动的负责人", "In charge", "/organise/in-charge/v1"),
            ("registers", "pairing", "结对走访", "Paired for visits", "/desk/pairings"),
        )
    },
    **{
        f"{service}.{service}_usage_changed": {
            "organisation_id": "o1",
            "own": [],
            "within": [area],
            "tracked": [],
            "revision": 1,
        }
        for service, area in (("activities", "kiosks"), ("hours", "rewards"), ("registers", "plan"))
    },
    "hours.objection_decided": {**_CREDIT, "verdict": "upheld"},
    "hours.certificate_superseded": _CERTIFICATE,
    "hours.certificate_revoked": _CERTIFICATE,
}
