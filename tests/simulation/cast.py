"""The county's organisations and people. They are few, so that their actions collide."""

from dataclasses import dataclass
from datetime import date
from random import Random

from deploy.county.people import identity_number

PASSWORD = "plum blossom kite"


@dataclass
class Organisation:
    """An organisation as it was founded. The database has its current parent and status."""

    label: str
    name: str
    level: str
    code: str
    parent: str = ""
    id: str = ""

    def __str__(self) -> str:
        return self.label


@dataclass
class Person:
    """An account as it was registered. The database has its current state.

    ``label`` names the account in stories. ``same_as`` is the label of the same woman's first
    account, and ``guardian`` that of a child's guardian. Actions keep ``password`` and ``document``
    up to date, because the database does not show them.
    """

    label: str
    name: str
    born: str
    organisation: str
    role: str = ""
    same_as: str = ""
    guardian: str = ""
    phone: str = ""
    password: str = PASSWORD
    document: dict[str, str] | None = None
    id: str = ""
    number: str = ""

    def __str__(self) -> str:
        return self.label

    @property
    def woman(self) -> str:
        """The human being behind the account, who may have several."""
        return self.same_as or self.label

    @property
    def identity(self) -> dict[str, str]:
        """The identity document. A second account needs another kind, or it would be refused."""
        if self.document:
            return self.document
        if self.same_as:
            return {"kind": "passport", "number": f"E{self.phone[-8:]}"}
        born, random = date.fromisoformat(self.born), Random(self.label)
        return {
            "kind": "resident_card",
            "number": identity_number("330603", born, "female", random),
        }

    def registration(self) -> dict:
        """Return the personal fields of a registration."""
        return {
            "name": self.name,
            "sex": "female",
            "birth_date": self.born,
            "identity": self.identity,
            "residence_code": "330603",
            "phone": self.phone,
            "password": self.password,
        }


ORGANISATIONS = (
    Organisation("the county", "柯桥区妇联", "county", "330603"),
    Organisation("East Town", "东镇妇联", "town", "330603100", "the county"),
    Organisation("West Town", "西镇妇联", "town", "330603101", "the county"),
    Organisation("Hill Village", "山村妇联", "village", "330603100200", "East Town"),
    Organisation("River Village", "河村妇联", "village", "330603100201", "East Town"),
    Organisation("Lake Village", "湖村妇联", "village", "330603101200", "West Town"),
)
PEOPLE = (
    Person("Administrator Chen", "陈晓兰", "1975-03-08", "the county", "administrator"),
    Person("County coordinator Zhou", "周雅静", "1982-06-01", "the county", "coordinator"),
    Person("County coordinator Wu", "吴丽华", "1979-02-11", "the county", "coordinator"),
    Person("East coordinator Zheng", "郑秀英", "1980-07-21", "East Town", "coordinator"),
    Person("West coordinator Feng", "冯玉珍", "1977-10-02", "West Town", "coordinator"),
    Person("Hill coordinator Sun", "孙桂芳", "1972-04-15", "Hill Village", "coordinator"),
    Person("River coordinator He", "何春梅", "1974-08-30", "River Village", "coordinator"),
    Person("Organiser Tang", "唐秋月", "1988-09-10", "East Town", "organiser"),
    Person("Mei", "林梅", "1968-12-05", "Hill Village"),
    Person("Mei's duplicate", "林梅", "1968-12-05", "Hill Village", same_as="Mei"),
    Person("Mei's namesake", "林梅", "1968-12-05", "River Village"),
    Person("Fang", "王芳", "1990-01-20", "Hill Village"),
    Person("Fang's duplicate", "王芳", "1990-01-20", "River Village", same_as="Fang"),
    Person("Fang's child", "王小朵", "2017-11-03", "Hill Village", guardian="Fang"),
    Person("Sun's sister", "孙桂香", "1976-05-09", "Hill Village"),
    Person("Lan", "赵兰", "1959-03-27", "Lake Village"),
)
TEENAGER = Person(
    "Fang's teenager", "王小青", "2010-12-14", "Hill Village", guardian="Fang", phone="13900000099"
)
"""Old enough to sign up alone, but not to accept an agreement. That feature registers her."""
