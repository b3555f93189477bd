"""The words for relatives, and the names in a cell that lists several people.

HEAD (户主) is the head of household. GUARDIAN, ELDER, SPOUSE and DESCENDANT are alternatives of a
regular expression without brackets, which also serve to read headings.

A person of unknown age counts as a child. ``is_adult_role`` alone makes her an adult, so it must
stay strict. ``is_likely_adult`` does so only together with the uploader's statement.
"""

import re

from shared.imports.organisations import name_key

HEAD = "户主"
GUARDIAN = "(?:委托|实际|法定|临时)?监护人|受委托(?:监护|照护)人|照[料护]人|家长"
ELDER = "父亲|母亲|爸爸|妈妈|外?祖[父母]|爷爷|奶奶|外[公婆]|公公|婆婆"
SPOUSE = "配偶|丈夫|妻子"
DESCENDANT = "子女|儿子|女儿|[长次][子女]|儿媳|女婿|外?孙[子女]"
_RELATION = f"{HEAD}|{GUARDIAN}|{ELDER}|{SPOUSE}|{DESCENDANT}|哥哥|姐姐|弟弟|妹妹|[夫妻父母子女孙]"
_HEAD_WORDS = re.compile(r"户主|本人|户主\(?本人\)?|本人\(户主\)|head|self|headofhousehold")
# Informal words for elders, spouses and in-laws, also as 之母 or 户主之妻.
_OLDER_KIN = re.compile(
    "(?:户主)?[之其]?(?:[生养继岳婆公]?(?:父母|[父母]亲?)|[夫妻爸妈爹娘爷奶婆]|夫妻|爱人|老[伴公婆]"
    "|[儿孙弟]?媳妇?|女?婿|嫂子?|姥[姥爷]|[大二三小]?[姑姨叔伯舅婶]{1,2}[父母妈]?)"
    "|wife|husband|spouse|(?:grand)?(?:mother|father)|aunt|uncle"
)
# In order: 王兰（奶奶）, 儿子：李军 and 奶奶王兰.
_NAME_FORMS = (
    re.compile(rf"(?P<name>.+?)\s*[(（](?P<relation>{_RELATION})[)）]"),
    re.compile(rf"(?P<relation>{_RELATION})\s*[:：]\s*(?P<name>.+)"),
    re.compile(rf"(?P<relation>{ELDER}|{SPOUSE}|{DESCENDANT})\s*(?P<name>\w{{2,}})"),
)
# Punctuation outside brackets, or a space between names: 王兰 李军, but not the padded 王 兰.
_SEPARATOR = re.compile(r"[、，,;；/\n]+(?![^(（]*[)）])|(?<=[一-鿿)）]{2})\s+(?=[一-鿿]{2})")
# Two or three Chinese characters, or a transcribed name with dots such as 阿依古丽·买买提.
_PERSONAL_NAME = re.compile(r"[一-鿿]{2,3}|[一-鿿]+(?:·[一-鿿]+)+")


def is_head_word(relation: str) -> bool:
    return bool(_HEAD_WORDS.fullmatch(name_key(relation)))


def is_adult_role(role: str) -> bool:
    """Check for a parent, grandparent, guardian or spouse, none of whom is a child."""
    return bool(re.fullmatch(rf"(?:{GUARDIAN}|{ELDER}|{SPOUSE})\d*", role))


def is_likely_adult(relation: str) -> bool:
    """Check for a relation that suggests an adult without proving it, such as 妈, 儿媳 or 姑姑."""
    return is_adult_role(relation) or bool(_OLDER_KIN.fullmatch(name_key(relation)))


def shows_adult_head(relation: str) -> bool:
    """Check for the head's spouse or descendant."""
    return bool(re.fullmatch(f"之?(?:{SPOUSE}|{DESCENDANT}|[夫妻子女孙])", relation))


def split_people(text: str) -> list[tuple[str, str]]:
    """Return the names and relations in a text such as 王兰（奶奶）、儿子：李军、李梅.

    A relation that stands alone goes to the name before it, if that has none, or else to the next.
    Without any name, it serves as the name too: 奶奶 gives ("奶奶", "奶奶").
    """
    people: list[tuple[str, str]] = []
    relation = ""
    for item in filter(None, map(str.strip, _SEPARATOR.split(text))):
        match = next(filter(None, (form.fullmatch(item) for form in _NAME_FORMS)), None)
        if not re.fullmatch(_RELATION, item):
            people.append((match["name"], match["relation"]) if match else (item, relation))
            relation = ""
        elif people and not people[-1][1]:
            people[-1] = people[-1][0], item
        else:
            # Two relations in a row, as in 爷爷、奶奶: the first is a person without a name.
            people += [(relation, relation)] * bool(relation)
            relation = item
    return people + [(relation, relation)] * bool(relation)


def lists_names(text: str) -> bool:
    """Distinguish a list of people from a description of the family."""
    return all(_PERSONAL_NAME.fullmatch(name) for name, _ in split_people(text))
