"""Read whom a heading of a family table names, and which detail its column holds.

In 父亲电话, the owner is 父亲 (father) and the detail is a phone number. 性别 has no owner.
"""

import re
from typing import NamedTuple

from services.registers.casework.families.cases.sheets.columns import PERSON_FIELDS
from services.registers.casework.families.cases.sheets.relations import (
    DESCENDANT,
    ELDER,
    GUARDIAN,
    HEAD,
    SPOUSE,
)
from shared.imports.headings import normalise_heading
from shared.imports.layout import Heading, Layout
from shared.parsing.date_words import numeral_to_digits

# The owner of headings about the person cared for, such as 儿童姓名. HEAD is 户主.
CARED_FOR = "对象"
MEMBER = "成员"
RELATIVE_PREFIX = "relative_"
# The words for each owner. Under the key "", the matching word itself is the owner, such as 奶奶.
_OWNERS = {
    CARED_FOR: "(?:结对|受助|被?帮扶|关爱|慰问|走访|服务|[资补]助)?"
    "(?:(?:农村)?(?:留守|困境|残疾|流动)?儿童|孤儿|孩子|受[助益]人|被(?:慰问|帮扶|走访)人"
    "|学生|未成年人|(?:救助)?对象|本人|申请人|患者"
    "|(?:困难|困境|贫困|留守|单亲|残疾|两癌|空巢|独居)?(?:妇女|老人))|child(?:'s)?",
    HEAD: "户主|head(?:ofhousehold)?(?:'s)?",
    MEMBER: "(?:其他|共同生活|主要)?(?:家庭)?(?:主要)?成员|家属|家人|member(?:'s)?",
    "监护人": f"{GUARDIAN}|guardian(?:'s)?",
    "父亲": "父亲|爸爸|father(?:'s)?",
    "母亲": "母亲|妈妈|mother(?:'s)?",
    "": f"{ELDER}|{SPOUSE}|{DESCENDANT}",
}
_DETAILS = {
    "name": "姓名|名字|name",
    "identity_number": "(?:公民|居民)?身份(?:证|证?号码?)|证件号码?|idnumber",
    "relation": "(?:与.{1,4}?的?|家庭)?关系|称谓|relation(?:ship)?",
    "sex": "性别|gender|sex",
    "birth_date": "出生(?:日期|年月日?|年份?|时间)|生日|dateofbirth",
    "age": "(?:周?岁)?年龄|周岁|岁数|age",
    "ethnicity": "民族",
    "health": "(?:健康|身体)(?:状况|情况)",
    "schooling": "就读学校|就[读学]情况",
    "phone": "(?:联系)?(?:电话|手机)(?:号码?)?|联系方式|phone",
}
_NUMBER = r"\(?([\d一二三四五六七八九十]{1,2})\)?"
_HELPER = re.compile(
    "(?:干部|领导|执委|网格员|志愿者|责任人|(?:爱心|代理|结对|临时)(?:妈妈|家长|人士?)|帮扶[人者]|社工)"
    "(?!.*(?:儿童|对象|学生|家庭|户))"
)
"""An upper heading about whoever helps the family, unlike 爱心妈妈结对儿童 or 干部联系户."""


class HeadingMeaning(NamedTuple):
    """The person whom a heading names, if any, and the detail that it holds."""

    owner: str
    detail: str


def list_helper_columns(layout: Layout) -> list[Heading]:
    """List the columns under an upper heading about helpers, which are left unused."""
    return [item for item in layout.headings if any(map(_is_about_helper, item.parts[:-1]))]


def _is_about_helper(group: str) -> bool:
    return bool(_HELPER.search(group)) and not group.startswith(("被", "受"))


def split_owner(text: str) -> tuple[str, str]:
    """Split 家庭成员二姓名 into 成员2 and 姓名."""
    for owner, words in _OWNERS.items():
        if match := re.match(f"({words})(?:{_NUMBER})?(?:(?:基本)?(?:信息|情况)$|的)?", text):
            return (owner or match[1]) + numeral_to_digits(match[2] or ""), text[match.end() :]
    return "", text


def read_heading(heading: Heading, field: str) -> HeadingMeaning | None:
    """Read a heading's owner and detail, falling back on the ``field`` proposed for it."""
    *groups, title = [*map(normalise_heading, heading.parts)] or [""]
    owner_first = re.sub(r"^(.+)\((\D+)\)$", r"\2\1", title)  # 电话(父亲) becomes 父亲电话
    owner, rest = split_owner(owner_first)
    if owner and title.endswith(("情况", "信息")) and not rest:  # 父亲情况 names no one detail
        return None
    # Without an owner of its own, a heading takes that of the nearest heading above it.
    for group_owner, remainder in map(split_owner, reversed(groups)):
        if not owner and not remainder:
            owner = group_owner
    if owner and not rest:  # 父亲 alone stands for his name
        rest = "姓名"
    for detail, words in _DETAILS.items():
        if match := re.fullmatch(f"(?:{words})(?:{_NUMBER})?", rest):
            if detail == "relation" and HEAD in rest and owner == HEAD:
                return HeadingMeaning("", detail)  # 与户主关系 cannot describe the head
            return _numbered_meaning(owner, detail, numeral_to_digits(match[1] or ""))
    if field == "guardian":
        return HeadingMeaning("监护人", "name")
    return HeadingMeaning("", field) if field in PERSON_FIELDS else None


def _numbered_meaning(owner: str, detail: str, number: str) -> HeadingMeaning | None:
    """Apply the number that ends a heading: 姓名2 is a second member, but 电话2 only a phone.

    >>> _numbered_meaning("", "name", "2")
    HeadingMeaning(owner='成员2', detail='name')
    >>> _numbered_meaning("", "phone", "2") is None
    True
    """
    if owner or not number:
        return HeadingMeaning(owner + number, detail)
    if detail == "phone":
        return None
    return HeadingMeaning(MEMBER + number, detail)


def chosen_meaning(field: str, from_heading: HeadingMeaning | None) -> HeadingMeaning | None:
    """Return the meaning of a field that the user chose. The heading only says which relative."""
    if field == "head":
        return HeadingMeaning(HEAD, "name")
    if field in ("name", "member"):
        return HeadingMeaning(CARED_FOR, "name")
    if field in PERSON_FIELDS:
        return HeadingMeaning(CARED_FOR, field)
    relative = ""
    if from_heading and from_heading.owner != CARED_FOR:
        relative = from_heading.owner
    if field == "guardian" and from_heading:
        return HeadingMeaning(relative, "name")
    detail = field.removeprefix(RELATIVE_PREFIX)
    return HeadingMeaning(relative, detail) if detail in PERSON_FIELDS else None
