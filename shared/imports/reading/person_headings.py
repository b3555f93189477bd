"""Tell from a column's heading and cells whether it names, or is about, a second person.

Beside 姓名 (name), the column 结对儿童 (paired child) names a second person, and 父亲电话 (father's
phone) is about one.
"""

import re

from shared.imports.columns import has_text
from shared.imports.headings import normalise_heading
from shared.imports.layout import Heading, Layout
from shared.imports.masking import mask_ids
from shared.people.names import is_form_of_address, is_full_name

_SAMPLE_SIZE = 50
# The start of a heading for a phone, ID number, sex or age: 联系电话. 家长电话 (parent's phone)
# does not start so, and says itself whose it is.
DETAIL = re.compile(
    "(?:联系|移动|[居公]民)?(?:电话|手机|方式|身份[证号]|证件)|性别|出生|生日|年龄|phone|mobile"
)
# The same for details that identify nobody: 家庭住址 (address), 民族 (ethnicity), 学历 (education).
BACKGROUND = re.compile(
    "(?:家庭|现|居住)?[住地]址|(?:工作)?单位|民族|政治面貌|学历|文化程度|健康|.*关系"
)
# A heading that ends in a word for a person: 联系人 (contact), 结对儿童, but not 联系人电话.
PERSON = re.compile(".*(?:姓名|[人员者童师妈亲长]|干部|领导|主任|对象|配偶|家属|执委|name)")
# A column that may look like a second person but is none: 曾用名 (former name), 签名 (signature).
_NO_SECOND_PERSON = re.compile("曾用名|别名|昵称|拼音|签[名字]|特长|籍贯|是否|[党团]员$")
# A heading that points to someone else: 父亲电话 (father's phone), 填表人 (filled in by).
ANOTHERS = re.compile(
    "紧急|[父母夫妻]|子女|家[属长人]|配偶|对象|监护|单位|办公|备用|干部|领导|[组队]长"
    "|(?:记录|填[表报]|审核|负责|联系|经办|推荐|介绍|排班|走访|[监计]票)人"
)
# A member of the household, who may also be the person to import: 户主 (head of the household).
_HOUSEHOLD = re.compile("户主|老[公伴]|爱人|儿[子媳]|女[儿婿]|亲属|非本人")


def says_own(heading: Heading) -> bool:
    """Check for 本人 (the person herself), as in 本人电话."""
    return bool(re.search("(?<!非)本人", heading.label))


def says_anothers(layout: Layout, heading: Heading) -> bool:
    """Check whether a heading names someone else. 户主电话 does, except beside 户主姓名."""
    own_name = next(iter(layout.headings_of("name")), heading)
    members = _HOUSEHOLD.findall(heading.label)
    return bool(ANOTHERS.search(heading.label)) or any(
        word not in own_name.label for word in members
    )


def is_own_detail(layout: Layout, heading: Heading) -> bool:
    """Check that neither the heading nor the nearest name to the left points to someone else."""
    own_name = next(iter(layout.headings_of("name")), heading)
    start = own_name.position if own_name.position < heading.position else -1
    between = (item for item in layout.headings if start < item.position < heading.position)
    if says_own(heading):
        return True
    if says_anothers(layout, heading):
        return False
    return not any(names_another(layout, other, own_name) for other in between)


def quote_column(layout: Layout, heading: Heading) -> str:
    """Name a column with its first cell, as in “结对儿童” 林小雨 (F)."""
    line = layout.sample(heading)
    text = mask_ids(heading.text_in(line))[:20] if line else ""
    return f"“{heading.label}” {text} ({heading.letter})"


def join_heading(heading: Heading) -> str:
    """Join and normalise all lines of a heading."""
    return normalise_heading("".join(heading.parts))


def starts_with(pattern: re.Pattern[str], heading: Heading) -> bool:
    """Match the pattern at the start of the heading's lowest line."""
    return bool(pattern.match(normalise_heading("".join(heading.parts[-1:]))))


def names_another(layout: Layout, heading: Heading, own_name: Heading) -> bool:
    """Judge from its heading and first cells whether a column names a second person."""
    title = join_heading(heading)
    lines = layout.data[:_SAMPLE_SIZE]
    if _NO_SECOND_PERSON.search(title) or starts_with(DETAIL, heading):
        return False
    if heading.name in layout.fields and not PERSON.fullmatch(title):
        return False
    texts = [
        heading.text_in(line) for line in lines if heading.text_in(line) != own_name.text_in(line)
    ]
    # Take the first name of each cell: "王 芳（母亲）、李强" gives 王芳.
    words = [re.sub(r"\s|[、，(（].*", "", text) for text in texts if has_text(text)]
    words = [word for word in words if 1 < len(word) < 30 and word[0].isalpha()]
    distinct = set(words)
    name_count = sum(is_full_name(word) or is_form_of_address(word) for word in distinct)
    is_mostly_names = 2 * name_count > len(distinct)
    # A name need not have a surname, but it repeats less than a category does.
    is_varied = PERSON.fullmatch(title) and 2 * len(distinct) > len(words)
    return bool(is_varied or is_mostly_names or (words and title.endswith("姓名")))
