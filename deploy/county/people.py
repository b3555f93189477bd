"""Generate reproducible fictional volunteers: names, ID numbers, phone numbers and profiles."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from random import Random

from shared.json_types import JsonDict
from shared.parsing.identity_numbers import check_character

# Repeats weight the choice, roughly as in the census.
_SURNAMES = (
    "王王王王李李李李张张张刘刘陈陈杨赵黄周吴徐孙胡朱高林何郭马罗梁宋郑谢韩唐冯于董萧程曹袁邓许傅"
    "沈曾彭吕苏卢蒋蔡贾丁魏薛叶阎余潘杜戴夏钟汪田任姜范方石姚谭廖邹熊金陆郝孔白崔康毛邱秦江史顾"
    "侯邵孟龙万段漕钱汤尹黎易常武乔贺赖龚文单仇解区查盖纪翁柏"
)
_COMPOUND_SURNAMES = ("欧阳", "诸葛", "司马", "上官", "皇甫")
_FEMALE = (
    "芳娜敏静丽艳娟霞秀英华慧巧美淑惠珠翠雅芝玉萍红月彩春菊兰凤洁梅琳素云莲真环雪荣爱妹香莺媛"
    "瑞凡佳嘉琼勤珍贞莉桂叶璧璐娅琦晶妍茜秋珊莎锦青倩婷姣婉娴瑾颖露瑶怡婵雁蓓纨仪荷丹蓉眉君琴"
)
_MALE = (
    "伟强磊军洋勇杰涛明超平刚辉鹏华飞鑫波斌宇浩凯健俊帆旭宁龙林欢阳建亮成康星光天达安岩中茂进"
    "志坚彬富顺信子昌盛雄琛钧冠策腾楠榕航弘毅泽晨辰士以家致树炎德行时泰博磊民友裕河哲江豪"
)
_MINORITY = ("阿依古丽·买买提", "迪丽努尔·艾力", "卓玛·次仁", "古丽娜尔·热合曼", "帕提古丽·吐尔逊")
_PREFIXES = ("135", "136", "137", "138", "139", "150", "151", "158", "159", "182", "187", "188")
_SKILLS = (
    "急救", "心理疏导", "法律咨询", "摄影", "书法", "广场舞", "烹饪", "电脑维修", "手语", "驾驶",
)  # fmt: skip
_KINDS = ("助老", "关爱儿童", "环境保护", "大型活动", "文化体育", "法律援助", "防汛抗旱")
_GUARDIAN_AGE = 14
_MIN_AGE = 8


class NameGenerator:
    """A seeded generator of Chinese names, with a few polyphonic and minority ones.

    About 2% of names may repeat, as in a real county.
    """

    def __init__(self, random: Random) -> None:
        self._random = random
        self._given: set[str] = set()

    def next(self, sex: str) -> str:
        """Return a name for "female" or "male"."""
        for _ in range(20):
            name = self._make(sex)
            if name not in self._given or self._random.random() < 0.02:
                break
        self._given.add(name)
        return name

    def _make(self, sex: str) -> str:
        random = self._random
        if sex == "female" and random.random() < 0.002:
            return random.choice(_MINORITY)
        surname = (
            random.choice(_COMPOUND_SURNAMES)
            if random.random() < 0.01
            else random.choice(_SURNAMES)
        )
        letters = _FEMALE if sex == "female" else _MALE
        length = 1 if random.random() < 0.15 else 2
        return surname + "".join(random.choices(letters, k=length))


@dataclass(frozen=True, slots=True)
class FakePerson:
    """A generated volunteer."""

    index: int
    phone: str
    password: str
    profile: JsonDict


def build_profile(name: str, sex: str, birth_date: date, number: str, district: str) -> JsonDict:
    """Build a registration's required personal details from an ID number and a home district."""
    return {
        "name": name,
        "sex": sex,
        "birth_date": birth_date.isoformat(),
        "identity": {"kind": "resident_card", "number": number},
        "residence_code": district,
    }


def make_people(
    count: int, districts: Sequence[str], today: date, *, seed: int = 20261
) -> list[FakePerson]:
    """Generate ``count`` volunteers with distinct ID numbers and phone numbers.

    ``districts`` are six-digit GB/T 2260 codes, the first being the place of residence. Ages are as
    of ``today``.
    """
    random = Random(seed)
    names = NameGenerator(random)
    people = []
    used_numbers: set[str] = set()
    for index in range(count):
        sex = "female" if random.random() < 0.78 else "male"
        age = _age(random)
        birth_date = today - timedelta(days=int(age * 365.25))
        name = names.next(sex)
        number = ""
        while not number or number in used_numbers:
            number = identity_number(random.choice(districts), birth_date, sex, random)
        used_numbers.add(number)
        phone = phone_of(index)
        password = f"rehearsal-kite-{random.randrange(10**8):08d}"
        profile = build_profile(name, sex, birth_date, number, districts[0]) | {
            "language": "en" if random.random() < 0.01 else "zh",
            "skills": random.sample(_SKILLS, random.randrange(3)),
            "service_kinds": random.sample(_KINDS, 1 + random.randrange(3)),
        }
        if age < _GUARDIAN_AGE + 1:
            guardian = {"name": names.next("female"), "relation": "mother", "phone": phone}
            profile["guardian"] = {**guardian, "accompanies": True}
        people.append(FakePerson(index, phone, password, profile))
    return people


def _age(random: Random) -> float:
    """Draw an age: mostly 30 to 70, with a few children."""
    if random.random() < 0.01:
        return random.uniform(_MIN_AGE, _GUARDIAN_AGE)
    return min(82.0, max(_GUARDIAN_AGE + 2.0, random.gauss(46, 13)))


def identity_number(district: str, birth_date: date, sex: str, random: Random) -> str:
    """Generate a GB 11643 ID number: district, birth date, sequence (odd for men), check digit."""
    sequence = random.randrange(500) * 2 + (1 if sex == "male" else 0)
    digits = f"{district}{birth_date:%Y%m%d}{sequence:03d}"
    return digits + check_character(digits)


def phone_of(index: int) -> str:
    """Return a mobile number that is unique for each index below 1,200,000."""
    return _PREFIXES[index % len(_PREFIXES)] + f"{(index * 7919 + 10_000_019) % 10**8:08d}"
