"""The questions and stock answers in exports of survey tools (问卷星, 腾讯文档)."""

import re

from shared.refusal import Invalid

# The heading "time submitted", by which an export of Wenjuanxing (问卷星) is recognised.
WENJUANXING_HEADING = "提交答卷时间"
WENJUANXING_CHANNEL = "来源"  # 微信 or 链接: how the form was opened, not our column of that name
QUESTION_NUMBER = re.compile(r"q?\d{1,3}[、.．:)_]|\(\d{1,3}\)|第\d{1,3}题[、.:]?", re.I)
_QUESTION_TYPE = re.compile(r"[(\[【](?:可?[单多]选|填空|必答|选答|必填|选填)题?[)\]】]")
# 请填写您的 (please enter your). Headings arrive in lower case without spaces, hence "whatis".
_OPENING = re.compile(r"^(?:请问|请(?:填写|输入|选择|留下|提供))?(?:[您你]的?)?|^(?:whatis)?your")
_CLOSING = re.compile(r"(?:是什么|是多少|有哪些|是)$")
# The B. of B.女. The lookahead spares the initial in "B. Smith".
_OPTION_LETTER = re.compile(r"^[A-Z][.．、] ?(?=[^\x00-\x7f])")
_OTHER_OPTION = re.compile(r"其[他它][^〖]*〖(.+)〗", re.S)


class AnswersAreNumbers(Invalid):
    """Raised for an export in which 1 means the first option, whatever that said."""

    zh = "“{name}”列只有选项的序号，看不出选了什么。请在问卷星“按选项文本”重新下载。"
    en = "Column “{name}” holds option numbers. Download the answers as text (按选项文本) instead."


def question_subject(title: str) -> str:
    """Reduce a normalised heading such as 3、您的手机号码是? to 手机号码."""
    title = _QUESTION_TYPE.sub("", title).strip("*:?。")
    if number := QUESTION_NUMBER.match(title):
        title = title[number.end() :].lstrip("*")
    return re.sub("[《》]", "", _CLOSING.sub("", _OPENING.sub("", title)))


def option_text(answer: str) -> str:
    """Return a chosen option without its letter (B.女), or the text typed into 其他〖…〗."""
    answer = _OPTION_LETTER.sub("", answer)
    other = _OTHER_OPTION.fullmatch(answer)
    return other[1] if other else answer
