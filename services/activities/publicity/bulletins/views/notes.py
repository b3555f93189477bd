"""Say what a bulletin lacks or leaves out, and where the office can supply it."""

from collections.abc import Iterator, Sequence
from datetime import datetime
from typing import NamedTuple

from services.activities.publicity.bulletins.views.subjects import Subject
from shared.language.english import agree
from shared.people.shared_text import Censor

_TEXTS = {
    "shelter": (
        "活动在庇护所举办，为保密，简报未写地点和协办单位，也未使用活动总结和照片。请确认标题和正文不会泄露地点。",
        (
            "It was held at a shelter, so its place, co-hosts, summary and photos are left out. "
            "Check that the headline and text do not reveal the place."
        ),
    ),
    "children": (
        "照片中可能有未成年人，没有自动选用。征得监护人同意后再勾选。",
        (
            "The photos may show children, so none is chosen for you. Tick one only with their "
            "guardians' consent."
        ),
    ),
    "protected_person": (
        "有参加者是未成年人、年龄不详、不公开姓名或已注销账号，照片没有自动选用。确认照片中没有她们后再勾选。",
        (
            "Someone who took part is a minor, of unknown age, left off shared lists or deleted, "
            "so no photo is chosen for you. Tick one only if it does not show them."
        ),
    ),
    "unfinished": (
        "还有场次没有结束，简报只写到目前为止的情况。",
        "Some shifts are still to come. The bulletin reports what has happened so far.",
    ),
    "other_months": (
        "这项活动跨月举办，简报只写本月的场次，未写整个活动的成果。",
        (
            "This activity spans several months. The bulletin reports only this month's shifts, "
            "without the overall results."
        ),
    ),
    "no_attendance": (
        "还没有考勤记录，未写志愿者人数和时长。补录的考勤审核通过后会自动写入。",
        (
            "No attendance is recorded, so volunteers and hours are left out. Back-entries appear "
            "once they are approved."
        ),
    ),
    "uncredited": (
        "{count}人的时长还没有计入，未包含在简报中。",
        "The hours of {count} volunteer[s] are not credited yet and are left out.",
    ),
    "no_results": ("没有填写服务群众人数。", "The number of people reached is not recorded."),
    "no_summary": ("没有活动总结，可在“正文”中补写。", "There is no summary. Add one under Text."),
    "no_photos": ("没有照片。", "There are no photos."),
    "no_captions": (
        "有照片没有说明，可在照片下方补写。",
        "A photo has no caption. Add one below the photo.",
    ),
    "dropped": (
        "活动已作废或取消，未写入简报。",
        "The activity was voided or cancelled, so the bulletin leaves it out.",
    ),
    "names": (
        "文中未成年人、年龄不详者和不愿公开姓名者的姓名，已改为“一名志愿者”。",
        (
            "Names of minors, of people of unknown age and of people left off shared lists are "
            "replaced."
        ),
    ),
    "unchecked": (
        "参加这项活动的人中有人已注销账号，系统认不出她的姓名，因此正文、照片说明和修改过的标题暂未写入简报。请确认其中没有她的姓名，再勾选“已核对姓名”并保存。",
        (
            "Someone in this activity has deleted her account, and her name can no longer be "
            "recognised. The text, the captions and an edited headline are left out. Check that "
            "they do not name her, then tick “I have checked the names” and save."
        ),
    ),
    "erased_person": (
        "参加这项活动的人中有人已注销账号，系统认不出她的姓名，请不要写入。",
        (
            "Someone in this activity has deleted her account. Do not type her name: it can no "
            "longer be recognised and hidden."
        ),
    ),
    "numbers": ("文中的手机号和身份证号已隐去。", "Mobile and ID numbers in the text are hidden."),
}
NOTE_CODES = tuple(_TEXTS)


class Note(NamedTuple):
    """A remark for the writer, which is never printed. ``title`` names its activity, if any."""

    code: str
    title: str = ""
    activity_id: str | None = None
    number: int = 0

    def text(self, language: str) -> str:
        zh, en = _TEXTS[self.code]
        return (agree(en, self.number) if language == "en" else zh).format(count=self.number)


def list_gaps(
    subject: Subject, summary: str, captions: Sequence[str], caution: str, now: datetime
) -> Iterator[Note]:
    """List a section's notes. ``captions`` are those of the photos that it prints."""
    turnout = subject.turnout
    has_people = turnout.volunteer_ids or turnout.learners or turnout.head_count
    is_one_off = not subject.occasion.is_duty
    is_without_results = subject.occasion.lessons or turnout.learners or subject.is_limited
    applies = {
        "shelter": subject.is_shelter,
        "children": caution == "children" and subject.photos,
        "protected_person": caution == "protected_person" and subject.photos,
        "unfinished": is_one_off
        and any((row["ends_at"] or now) > now for row in subject.activities),
        "other_months": subject.is_limited,
        "no_attendance": not has_people,
        "uncredited": turnout.uncredited,
        "no_results": is_one_off and not (turnout.guests or is_without_results),
        "no_summary": not (summary or subject.is_routine),
        "no_photos": not (subject.photos or subject.is_shelter or subject.is_routine),
        "no_captions": not all(captions),
    }
    activity_id = subject.activities[-1]["_id"]
    for code, is_true in applies.items():
        if is_true:
            yield Note(code, subject.occasion.title, activity_id, turnout.uncredited)


def list_omissions(censor: Censor, dropped: Sequence[str]) -> Iterator[Note]:
    yield from (Note("dropped", title) for title in dropped)
    if censor.has_hidden_names:
        yield Note("names")
    if censor.has_hidden_numbers:
        yield Note("numbers")
