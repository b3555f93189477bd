"""Made-up people, pasted lists and workbooks, as uneven as an office's own."""

from collections.abc import Sequence
from datetime import date, timedelta
from random import Random
from typing import NamedTuple

from deploy.county.people import NameGenerator, identity_number, phone_of
from shared.spreadsheets import write_xlsx

TITLES = ("敬老探访", "河道清洁", "反诈宣传", "交通劝导", "课后陪伴", "庭院整治", "义诊协助")
_DISTRICTS = ("330603", "330602", "330604", "330681", "341221")
_POLITICAL_STATUSES = ("群众", "群众", "中共党员", "党员", "团员", "")
_ETHNICITIES = ("汉族", "汉族", "汉", "畲族", "回族", "")
_EDUCATIONS = ("初中", "高中", "大专", "本科", "")
_LINE_FORMS = ("{number}. {name}", "{number}、{name}", "{number}.{name} {phone}")


class Person(NamedTuple):
    name: str
    identity: str
    phone: str


class Inputs:
    """A seeded source, so that every release gets the same inputs. Nobody has a namesake."""

    def __init__(self) -> None:
        self.random = Random(9)
        self._names = NameGenerator(self.random)
        self._used: set[str] = set()
        self._phones = 0

    def invent_people(self, count: int) -> list[Person]:
        people: list[Person] = []
        while len(people) < count:
            sex = "female" if self.random.random() < 0.85 else "male"
            born = date(1950, 1, 1) + timedelta(days=self.random.randrange(19_000))
            name = self._names.next(sex)
            identity = identity_number(self.random.choice(_DISTRICTS), born, sex, self.random)
            # An import takes a number that ends in 000 for one that Excel has rounded.
            if self._used.isdisjoint((name, identity)) and not identity.endswith("000"):
                self._used.update((name, identity))
                people.append(Person(name, identity, self.invent_phone()))
        return people

    def invent_phone(self) -> str:
        self._phones += 1
        return phone_of(self._phones)

    def write_list(self, people: Sequence[Person]) -> str:
        """Return a WeChat 接龙, in which a third of the people give their phone."""
        lines = (
            self.random.choice(_LINE_FORMS).format(number=number, **person._asdict())
            for number, person in enumerate(people, 1)
        )
        return "\n".join(("#接龙", *lines))

    def write_people(self, people: Sequence[Person]) -> bytes:
        headings = ("姓名", "身份证号", "手机号", "居住区域代码", "本人同意")
        background = {
            "政治面貌": _POLITICAL_STATUSES,
            "民族": _ETHNICITIES,
            "文化程度": _EDUCATIONS,
        }
        rows = [
            (*person, _DISTRICTS[0], "是", *map(self.random.choice, background.values()))
            for person in people
        ]
        return write_xlsx((*headings, *background), rows, "名单")

    def write_hours(self, people: Sequence[Person], count: int, before: date) -> bytes:
        """Return ``count`` rows from the three years before a day. Some people have many more."""
        weights = [1 / (5 + rank) for rank in range(len(people))]
        services: set[tuple[date, Person]] = set()
        while len(services) < count:
            [person] = self.random.choices(people, weights)
            services.add((before - timedelta(days=self.random.randint(1, 3 * 365)), person))
        rows = [
            (*person, day.isoformat(), self.random.choice(TITLES), self.random.randint(2, 8) / 2)
            for day, person in sorted(services)
        ]
        return write_xlsx(
            ("姓名", "身份证号", "手机号", "服务日期", "活动名称", "服务时长"), rows, "时长"
        )
