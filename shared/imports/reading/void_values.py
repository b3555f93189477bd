"""Judge whether a text in an unused column, a note or a section title speaks against its rows.

The rules are lists of words, and the result is a ``Verdict``. For a list of members:

>>> judge_text("已退出", Subject.MEMBER).name  # has left
'UNLIKELY'
>>> judge_text("想退出", Subject.MEMBER).name  # wants to leave: only a person can decide
'DOUBTFUL'
>>> judge_text("丈夫去世", Subject.MEMBER).name  # her husband died
'HARMLESS'

The verdict depends on what is imported. Someone who has left keeps her hours:

>>> judge_text("已退出", Subject.SERVICE).name
'HARMLESS'
"""

import re
from collections.abc import Sequence
from enum import Enum, IntEnum
from functools import lru_cache
from typing import NamedTuple

from shared.imports.columns import Column
from shared.imports.headings import normalise_heading
from shared.parsing.marks import CROSSES, TICKS
from shared.parsing.numbers import HOURS, MINUTES


class Verdict(IntEnum):
    HARMLESS = 0
    UNCLEAR = 1
    """The row probably counts, but perhaps not as it is written: 提前1小时离开."""
    DOUBTFUL = 2
    """The row may not count: 联系不上."""
    UNLIKELY = 3
    """The row is proposed to be left out: 请假, or 2023年迁往杭州."""
    VOID = 4
    """The row is held back even where nobody is there to answer: 作废."""


class Subject(Enum):
    """The kind of thing that an import's rows are."""

    MEMBER = "a person or family that is on a list today"
    SERVICE = "hours, or an activity. Someone who has left keeps the hours that she served"
    CREDENTIAL = "an honour or a qualification, which also outlasts her leaving"
    THING = "a team, a venue or a row of a register"


def find_subject(columns: Sequence[Column]) -> Subject:
    """Infer what an import's rows are from its fields.

    A field that ``identifies`` finds a stored person, so the row is something of hers. One that
    only ``names_person`` makes the row the person herself.
    """
    if any(column.unit in (HOURS, MINUTES) for column in columns):
        is_dated = any(column.identifies or column.name == "date" for column in columns)
        return Subject.SERVICE if is_dated else Subject.THING
    if any(column.identifies for column in columns):
        return Subject.CREDENTIAL
    return Subject.MEMBER if any(column.names_person for column in columns) else Subject.THING


def _compile(*alternatives: str) -> re.Pattern[str]:
    return re.compile("|".join(alternatives), re.I)


# The values that plainly void a row.
_VOID = _compile("[已被]?(?:驳回|作废|落选)|未当选|不予认定|审[核批].*|rejected|void")
# A denial, which may be about the row or about something else: 已取消 (cancelled), 未参加.
_NEGATIVE = _compile(
    "(?:审[核批])?(?:[已被]?(?:驳回|拒绝|退回|作废|取消|撤销|无效|落选|缺席|缺勤)"
    "|[未不](?:通过|当选|参加|到场?|予认定)|待审[核批]?)",
    "rejected|declined|cancell?ed|void|absent",
)
# A heading under which a denial is about the row: 审核结果 (review), but not 医保 (insurance).
_ABOUT_ROW = _compile(
    ".*(?:[审复][核批]|认定|选举).*|备注|说明|status|state|result|approval|attendance",
    "(?:是否|当前|考勤|出[勤席]|签到|到场|参[加与]|报名|记录|时长|活动|服务|处理|状态|结果|情况)+",
)
# A heading under which a plain "no" voids the row: 是否当选 (elected?).
_VERDICT = _compile(
    "(?:审[核批])?(?:是否)?(?:审[核批])?(?:当选|通过|有效|参加|出席|到场|approved|elected)"
)

# Headings

# The row's own status: 人员状态, 出勤情况 (attendance), but not 婚姻状态 (marital status).
_STATUS = _compile(
    "(?:[人队成会]员|志愿者?|账[号户]|[当目]前|现在?|在[岗册队任]|任职|[运经][行营]|登记|注册|考勤"
    "|出[勤席]|签到|到场|参[加与]|报名|记录|时长|活动|服务|处理|项目|队伍|组织|档案|使用|存续|结对"
    "|帮扶)*(?:状态|现状)",
    "(?:考勤|出[勤席]|到[场岗]|在[岗册队任]|签到(?=情|结))(?:情况|结果)?",
    ".*(?:[审复][核批]|审定|核[实查]|认定(?=[结状情意])|选举(?=结))(?:结[果论]|状态|情况|意见)?",
    "(?:是否|能否)(?:仍|还|继续)?(?:在[岗册队任世]|健在|存续|正常|[认核]定|属实|录[取用]|计入|开展)",
    ".*(?:愿意|是否|同意)(?:继续|报名)?(?:加入|入队|留队|续任|(?:成为|担任|[做当]).{0,4}志愿者).{0,8}",
    "(?:是否)?愿意(?:继续)?(?:参加)?|(?:报名|加入|入队|留队)?意[向愿]",
    "status|state|approval|attendance|active",
)
# Free text: 备注 (remarks), 变动 (changes).
_PROSE = _compile(
    "备注|说明|附注|状态|现状|结果|意见|变[动更化]|异动|去向|标[记注]|^其[他它]|^注$",
    "^(?:[目当]前|个人|人员|特殊)?情况$|note|remark|comment",
)
# Another person or topic: 配偶情况 (spouse), 健康状态 (health).
_OTHER_MATTER = _compile(
    "[父母夫妻]|配偶|子女|监护|家属|原因|婚|健康|身体|[医社]保|保险|就业|工作状态|职业|[党团]籍|群$"
)
# A confirmation that each row is expected to have: 审核 (review), 出勤 (attendance).
_CONFIRMING = _compile("[审复][核批]|审定|核[实查]|认定|考勤|出[勤席]|到[场岗]|当选|通过|approv")

# Values

_YES = _compile(f"[{TICKS}是y1]|yes")
# A status with which a row counts: 正常 (normal), 审核通过 (approved), but not 未通过.
_FINE = _compile(
    "(?:审[核批])?已?(?:正常(?:运[行营]|开[展放]|使用|服务)?|在[岗册队任职用世营]|现任|健在|有效|活跃"
    "|存续|开业|启用|[运经][行营]中?|使用中|服务中|进行中|通过|合格|同意|属实|无误|审[核批]|[认核确]定|确认"
    "|核实|当选|连任|留任|完成|结束|办结|开展|举办|参[加与]|出[勤席]|全勤|签到|到[场岗]?|注册|登记|报名"
    "|录[取用]|结对|新[增任进]|新加入|正式|转正|愿意|继续|准时)",
    f"{_YES.pattern}|ok|active|approved|valid|present|attended|completed|done",
)
# A value that shows its column to be a status, whatever the heading: 在册 (enrolled).
_ON_THE_LIST = _compile("在[岗册队任]|存续|active")
_DENIAL = f"[{CROSSES}否]|no"
_NO = _compile(
    f"{_DENIAL}|[xn]|暂?不(?:愿意?|同意|考虑|参加|加入|在[岗册队任]?|合格|属实)|inactive"
)
# Left, died, moved or dissolved: 退出, 去世, 迁出, 解散, but not 退出现役 (left the army).
_LEAVING = (
    "退[出队会](?!现役)|离[队任职世岗]|[去过逝]世|[病已身亡]故|死亡|[迁搬][出走离]|外迁|调[离走出]"
    "|辞[职去任]|卸任|免[职去]|注销|除名|开除|[清劝]退|解散|撤[销并]|停[办业用]|关[闭停]|倒闭|拆除"
    "|不再(?:参[加与]|担任|是|[做当来干])|不[干做来]了|不参加了|取消资格|停止服务|殁"
    r"|\b(?:left|quit|deceased|died|resigned|withdrawn|retired from|moved away|dissolved)\b"
)
_GONE = re.compile(_LEAVING, re.I)
# Weaker signs: 联系不上 (cannot be reached), 暂停 (paused).
_PERHAPS_GONE = _compile(
    "[迁搬调转][往至到去]|转出|失联|联系不[上到]|无法联系|查无|暂停|停[止发]|冻结|外嫁|不在了|退群",
    "脱贫|退保|取消|终止|解除|结案|筹[备建]|[拟待](?:加入|发展|入队)|未(?:入队|加入)|suspended",
    "离开|[退走]了|已[走退]$|嫁[到往去]|不在(?:本[村镇]|[队岗册])|^(?:本人)?暂?不(?:参加|考虑|愿意?)$",
    "[不未]同意(?:登记|加入|$)",
)
# The row should not have been written: 重复登记 (duplicate), 请勿导入 (do not import).
_MISTAKE = (
    "作废|无效|驳回|重复(?:登记|录入|填[报写]|记录|报名)?|[误错][录填登]|[录填登写]错|删[除掉]"
    r"|(?:[不勿]|不[要用必]|无[需须]|请勿)(?:导入?|录入|登记|上报)|测试数据|\b(?:duplicate|void)\b"
)
_STRUCK_OUT = re.compile(_MISTAKE, re.I)
# The row is not verified: 待核 (to be checked), 有误 (has an error).
_UNCHECKED = _compile(
    "待(?:[审核查定]|确认)|未(?:审|核实|确认)|存疑|有误|不符|不属实|[未不]通过|落选"
)
# The person did not come: 因病请假 (sick leave), 缺席 (absent).
_ABSENT = _compile(
    "(?:因.{1,4})?已?(?:请?[请病事]假|[未没](?:来|去|到|出[勤席]|参[加与])|缺[席勤岗]|旷|不予?[算计]|停$)"
)
# The activity did not take place: 因雨取消 (cancelled for rain), but not 未取消.
_CALLED_OFF = _compile("(?<![未不没])(?:取消|停办|[延改]期|未开展|未举[办行])了?$")
# The hours may differ from those written: 迟到 (late), 提前1小时离开 (left an hour early).
_ALTERED = _compile(
    "假|[未没]能?(?:来|去|到|出[勤席]|参[加与]|签)|缺[席勤岗]|旷|不予?[算计]|取消|[延改]期|早[退走]|迟到",
    "晚[到来]|提[前早].{0,8}[走离回退结]|中途|[代替顶换][班岗签值]|由.{2,6}[代替顶]|扣|减半|折[算半]",
    r"实[际到]|[只仅][到来做干算计]|[多少][算记计]|应为|\b(?:late|early|absent|cancell?ed)\b",
)
# 假 as a holiday rather than leave: 暑假 (summer holidays).
_NO_ABSENCE = _compile("[暑寒节]假|假[期日]|放假")
# The words that may surround a plain statement: who, when and why before it, and where to after
# it. 本人已于2023年迁出本村 is plain, and 想退出 (wants to leave) is not.
_BEFORE = (
    "(?:此[行条人]|该[行条人户]|本[人行条]|户主|全家|[今去]年|现"
    r"|于|[\d.\-/年月日初底]|因[^因]{1,6}?|已经?|被|自愿|主动|户[口籍]){0,16}"
)
_AFTER = r"(?:[至到往].{1,8}|.{0,4}(?:队|队伍|职务)|本[村镇市]|了)?"
_PLAINLY_GONE = re.compile(f"{_BEFORE}(?:{_LEAVING}){_AFTER}", re.I)
# Nothing but the fact: 已退出, but not 去年退出 (left last year).
_ONLY_GONE = _compile("(?:本人)?已?(?:退[出队]|离[队任世]|[去过]世|[病已]故|死亡|迁出)|已注销")
_PLAINLY_STRUCK_OUT = re.compile(f"(?:与.{{1,8}})?{_BEFORE}(?:{_MISTAKE})了?", re.I)
# A relative or predecessor: 丈夫 (husband), 原队长 (the former leader).
_NOT_HERS = _compile(
    "[父母夫妻爸妈爷奶婆]|配偶|老[公伴]|爱人|[儿孩]子|[子孙]女|女儿|孙子|双亲|家[属人]|前任|原.{0,4}[长席任]"
)
# A negation at the end of the text before a word: 未 in 未退出 (has not left).
_DENIED = _compile("(?:[未不没无非勿]|没有|不[会能要得]|避免|防止?)$")
# Came back: 已归队, 重新加入.
_RETURNED = _compile("归队|恢复|复[任职岗]|重新(?:加入|入队)|又(?:加入|回)|[迁搬调]回")
_CLAUSE_END = re.compile(r"[,，;；。、!！()（）:：\n]|(?<![a-z])\s+(?![a-z])", re.I)
_ANY_WORD = _compile(
    _LEAVING,
    _MISTAKE,
    *(words.pattern for words in (_VOID, _NEGATIVE, _ABSENT)),
    f"^(?:{_DENIAL})$",
)
"""A quick test, as every value of every unused column is judged."""
_MAX_READ = 300


class ColumnJudge(NamedTuple):
    """Judges the values under one heading. Build it with ``for_heading``.

    ``name`` is the heading as written, and ``title`` its normalised form.
    """

    name: str
    title: str
    subject: Subject
    is_status: bool
    is_prose: bool
    """True for remarks, in which a word anywhere counts. Elsewhere only a whole clause does."""

    @classmethod
    def for_heading(cls, name: str, subject: Subject, values: Sequence[str]) -> "ColumnJudge":
        title = normalise_heading(name).rstrip("?吗")
        is_status = bool(_STATUS.fullmatch(title) or _VERDICT.fullmatch(title))
        is_status |= any(map(_ON_THE_LIST.fullmatch, values))
        is_status &= not _OTHER_MATTER.search(title)
        return cls(name, title, subject, is_status, is_status or bool(_PROSE.search(title)))

    @property
    def records_leaving(self) -> bool:
        """Whether it is a column such as 退出日期 or 是否去世."""
        return self._minds_leaving and _heads_leaving(self.title)

    @property
    def needs_entry(self) -> bool:
        """Whether a blank may mean no, as under 审核结果 or 出勤."""
        return self.is_status and bool(_CONFIRMING.search(self.title))

    def is_fine(self, value: str) -> bool:
        """Check for a status with which a row counts, such as 已退出 (left) for past hours."""
        return bool(_FINE.fullmatch(value) or (not self._minds_leaving and _GONE.search(value)))

    def judge(self, value: str) -> Verdict:
        """Return a value's verdict. The first rule that applies wins.

        作废 (void) holds under any heading, so it is tested before headings about other matters are
        dismissed. Under a heading such as 退出日期 (date of leaving), anything but a blank or a
        "no" means that the person has left. Outside remarks and statuses, a new word must also be
        in ``_ANY_WORD`` to have any effect.
        """
        if not (self.is_prose or self.records_leaving or _ANY_WORD.search(value[:_MAX_READ])):
            return Verdict.HARMLESS
        if self._is_void(value):
            return Verdict.VOID
        if _OTHER_MATTER.search(self.title):
            return Verdict.HARMLESS
        if self.records_leaving:
            is_no = (
                _NO.fullmatch(value) or _FINE.fullmatch(value) or value in ("", "无", "0", "至今")
            )
            return Verdict.UNLIKELY if _YES.fullmatch(value) or not is_no else Verdict.HARMLESS
        if self.is_status and (_NO.fullmatch(value) or _ABSENT.match(value)):
            return Verdict.UNLIKELY
        is_about_her = self.is_status or _ABOUT_ROW.fullmatch(self.name)
        if self.subject is Subject.MEMBER and is_about_her and _ONLY_GONE.fullmatch(value):
            return Verdict.VOID
        return judge_text(value, self.subject, is_prose=self.is_prose)

    @property
    def _minds_leaving(self) -> bool:
        return self.subject in (Subject.MEMBER, Subject.THING)

    def _is_void(self, value: str) -> bool:
        """Check for a denial of the row itself: 未参加 under 出勤, but not under 医保."""
        is_verdict = _VERDICT.fullmatch(self.name)
        if _NEGATIVE.fullmatch(value):
            return bool(_VOID.fullmatch(value) or _ABOUT_ROW.fullmatch(self.name) or is_verdict)
        return bool(is_verdict and re.fullmatch(_DENIAL, value.casefold()))


def is_other_matter(heading: str) -> bool:
    """Check for a heading that cannot say whether its row counts: 是否党员 (party member?)."""
    return bool(_OTHER_MATTER.search(heading) or re.search("[党团]员", heading))


@lru_cache(maxsize=256)
def _heads_leaving(title: str) -> bool:
    is_ending = _GONE.search(title) and re.search("^是否|日期|时间|年月", title)
    return bool(is_ending) and not _OTHER_MATTER.search(title)


def judge_text(text: str, subject: Subject, *, is_prose: bool = True) -> Verdict:
    """Return the gravest verdict on any clause. Someone who came back has not left."""
    text = text[:_MAX_READ]
    clauses = [clause.strip() for clause in _CLAUSE_END.split(text)]
    verdicts = [_judge_mistake(clause) for clause in clauses]
    if subject in (Subject.MEMBER, Subject.THING):
        if not _RETURNED.search(text):
            verdicts += map(_judge_leaving, clauses)
    else:
        verdicts += (_judge_absence(clause, is_prose) for clause in clauses)
    verdict = max(verdicts)
    return verdict if is_prose or verdict >= Verdict.UNLIKELY else Verdict.HARMLESS


def _judge_mistake(clause: str) -> Verdict:
    if _PLAINLY_STRUCK_OUT.fullmatch(clause):
        return Verdict.UNLIKELY
    is_doubtful = _says(_STRUCK_OUT, clause) or _UNCHECKED.search(clause)
    return Verdict.DOUBTFUL if is_doubtful else Verdict.HARMLESS


def _judge_leaving(clause: str) -> Verdict:
    if _PLAINLY_GONE.fullmatch(clause):
        return Verdict.UNLIKELY
    is_doubtful = _says(_GONE, clause) or _says(_PERHAPS_GONE, clause)
    return Verdict.DOUBTFUL if is_doubtful else Verdict.HARMLESS


def _judge_absence(clause: str, is_prose: bool) -> Verdict:
    """Judge whether a clause says that the person was absent or the activity called off.

    With a number, as in 请假1次 (excused once), the absence is only partial. Outside a column of
    remarks, 未参加 (did not take part) may be about anything, such as insurance.
    """
    if not is_prose and "参" in clause:
        return Verdict.HARMLESS
    is_whole = not re.search(r"[\d一二两三半]", clause)
    if (is_whole and _ABSENT.match(clause)) or (is_prose and _CALLED_OFF.search(clause)):
        return Verdict.UNLIKELY
    return Verdict.UNCLEAR if _ALTERED.search(_NO_ABSENCE.sub("", clause)) else Verdict.HARMLESS


def _says(words: re.Pattern[str], clause: str) -> bool:
    """Check for a word that is not denied, as in 未退出, or about another, as in 丈夫去世."""
    if not (match := words.search(clause)):
        return False
    before = clause[: match.start()]
    # 随丈夫迁出 (moved away with her husband) is about her too.
    is_anothers = _NOT_HERS.search(before) and not re.search("[随跟和与]", before)
    return not (_DENIED.search(before) or is_anothers)
