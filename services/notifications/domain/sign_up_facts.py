"""What the words about a sign-up name: who did it, until when she can say no, what else is then."""

from collections.abc import Mapping
from datetime import datetime, tzinfo
from typing import Any

from services.notifications.domain.phrases import moment

Data = Mapping[str, Any]
_HAD_PLACE = ("accepted", "waitlisted")


def variant(kind: str, data: Data) -> str:
    """Which words of its kind an event asks for; "" for the usual ones."""
    if data.get("restored"):
        return "restored"
    if kind == "sign_up_eligibility_changed":
        return str(data["status"]) if data["unmet"] else "met"
    if kind == "course_passed" and data.get("revoked"):
        return "revoked"
    if kind == "course_passed" and data["revision"] > 1:
        return "void" if data["void"] else "again"
    if kind == "sign_up_declined":
        return "had_place" if data.get("was") in _HAD_PLACE else ""
    return str(data.get("done_by", ""))


def sign_up_facts(data: Data, told_at: datetime, language: str, zone: tzinfo) -> dict[str, str]:
    """Each is a whole sentence or nothing, but ``who`` and ``unmet``."""
    facts = {
        "who": _who(data, language),
        "unless": _unless(data, told_at, language, zone),
        "unmet": _unmet(data, language),
        "lessons": _part_of_course(data, language)
        or _lessons(data.get("lessons"), "was" in data, language),
        "clash": _clash(data.get("overlaps"), language),
        "again": _AGAIN[language] if data.get("again") else "",
        "bring": _bring(data.get("bring"), language),
        "left": _left(data.get("left_at"), language, zone),
    }
    return (
        facts
        if language == "zh"
        else {k: v and f" {v}" for k, v in facts.items()} | {"who": facts["who"]}
    )


_AGAIN = {"zh": "如仍想参加，可以再次报名。", "en": "You can sign up again."}


def _who(data: Data, language: str) -> str:
    name = data.get("done_by_name", "")
    return f"负责人{name}" if language == "zh" else f"The organiser {name}".strip()


def _unless(data: Data, told_at: datetime, language: str, zone: tzinfo) -> str:
    """What to do if she cannot come; nothing where it has begun."""
    if "start" not in data or datetime.fromisoformat(data["start"]) <= told_at:
        return ""
    if "withdraw_until" not in data:
        early = "如不能参加，请尽早退出报名。", "If you cannot come, please give it back early."
        return early[language != "zh"]
    until = moment(datetime.fromisoformat(data["withdraw_until"]).astimezone(zone), language)
    if language == "zh":
        return f"如不能参加，请在{until}前退出报名。"
    return f"If you cannot come, please give it back by {until}."


def _lessons(number: int | None, ended: bool, language: str) -> str:
    if not number:
        return ""
    if language == "zh":
        return f"这是第一节，共{number}节课{'的报名都已结束' if ended else '都已报名'}。"
    all_of_them = "your sign-up has ended for all" if ended else "you are signed up for all"
    return f"That is the first lesson: {all_of_them} {number}."


def _part_of_course(data: Data, language: str) -> str:
    if "lessons_held" not in data:
        return ""
    held, total, needed = (data.get(f"lessons_{name}") for name in ("held", "total", "needed"))
    if language == "zh":
        return f"课程共{total}节，您有其中{held}节的名额；到课{needed}节才能通过。"
    return f"You have a place in {held} of the {total} lessons; passing takes {needed}."


_UNMET = {
    "qualification_missing": {"zh": "缺少资格「{}」", "en": "you need the qualification “{}”"},
    "too_young": {"zh": "未达到年龄要求", "en": "you are below the minimum age"},
    "too_old": {"zh": "超过年龄上限", "en": "you are above the maximum age"},
    "not_in_team": {"zh": "不在指定服务队", "en": "you are not in a required team"},
}


def _unmet(data: Data, language: str) -> str:
    comma = "，" if language == "zh" else ", "
    missing = comma.join(data.get("missing_qualifications", ()))
    return comma.join(
        _UNMET[name][language].format(missing) if name in _UNMET else name
        for name in data.get("unmet", ())
    )


def _clash(title: str | None, language: str) -> str:
    if not title:
        return ""
    if language == "zh":
        return (
            f"新的时间与您在「{title}」的名额重叠，两个名额都还为您保留，"
            "请在“我的班次”里选择保留哪一个。"
        )
    return (
        f"It is now at the same time as your place in “{title}”. You still have both: please "
        "choose in “My shifts” which one you keep."
    )


def _bring(what: str | None, language: str) -> str:
    if not what:
        return ""
    said = " ".join(what.split()).rstrip("。.！! ")
    return f"请携带：{said}。" if language == "zh" else f"Please bring: {said}."


def _left(left_at: str | None, language: str, zone: tzinfo) -> str:
    if not left_at:
        return ""
    clock = f"{datetime.fromisoformat(left_at).astimezone(zone):%H:%M}"
    if language == "zh":
        return f"您在场的时间记到{clock}，不用签退，可以离开了。"
    return f"Your time there counts until {clock}; you need not check out and can go."
