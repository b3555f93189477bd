"""Demo steps that create the organisations, volunteers, organisers and teams.

The names are invented. The district code is real (GB/T 2260) because codes are validated; town and
village codes extend it.
"""

from functools import partial

from deploy.county import actions
from deploy.county.people import FakePerson, make_people
from deploy.county.users import User
from deploy.demo.programme import QUALIFICATION
from deploy.demo.state import Branch, DemoCounty, Volunteer
from shared.time.births import is_too_young_for_staff

_COUNTY = "溪南县妇联"
_WORKPLACE = "溪南县人民医院妇委会"
_CODE = "330624"
_DISTRICTS = (_CODE, "330602", "330603", "330604", "330681", "330683")
_TOWNS = (
    "双溪", "白石", "青山", "兰口", "柳岸", "石桥",
    "枫林", "云顶", "长塘", "南湖", "古井", "新安",
)  # fmt: skip
_VILLAGES = ("上村", "下村", "桥头", "东山", "西洲")
_TEAM_MEMBER_EVERY = 4  # every fourth volunteer
_QUALIFIED_EVERY = 25
_DUPLICATE_EVERY = 40  # every fortieth registration is resent with the same key


def create_organisations(county: DemoCounty) -> None:
    """Create the county, its towns and villages, and one workplace organisation."""
    add = partial(actions.add_organisation, county.administrator)
    city = county.administrator.get("organisations?level=city")["items"][0]
    with county.phases.phase("组织 organisations", len(_TOWNS) + 2) as advance:
        county.organisation_id = add(_COUNTY, "county", city["organisation_id"], _CODE)
        advance(1)
        for number, name in enumerate(_TOWNS, 101):
            town_id = add(f"{name}镇妇联", "town", county.organisation_id, f"{_CODE}{number}")
            villages = [
                add(f"{name}镇{village}村妇联", "village", town_id, f"{_CODE}{number}{index}")
                for index, village in enumerate(_VILLAGES, 201)
            ]
            county.branches.append(Branch(f"{name}镇", town_id, villages))
            advance(1)
        workplace_id = add(_WORKPLACE, "unit", county.organisation_id, None)
        county.branches.append(Branch(_WORKPLACE, workplace_id, [workplace_id]))
        advance(1)


def register_all(county: DemoCounty) -> None:
    """Register and sign in all volunteers, plus one who becomes the county's coordinator."""
    people = make_people(county.size + 1, _DISTRICTS, county.clock.now().date())
    county.volunteers = county.phases.map("注册 register", people, partial(_register, county))
    county.phases.map("登录 sign in", county.volunteers, User.token)
    coordinator = next(row for row in reversed(county.volunteers) if _is_adult(row, county))
    county.volunteers.remove(coordinator)
    county.users["coordinator"] = coordinator
    actions.grant_role(county.administrator, coordinator, "coordinator", county.organisation_id)
    county.by_id = {volunteer.volunteer_id: volunteer for volunteer in county.volunteers}


def _register(county: DemoCounty, person: FakePerson) -> Volunteer:
    turn, branch = divmod(person.index, len(county.branches))
    volunteer = Volunteer(county.api, person, branch)
    homes = county.branches[branch].homes
    register = partial(actions.register, volunteer, person.profile, homes[turn % len(homes)])
    if person.index % _DUPLICATE_EVERY == 0:
        county.log.send_twice(f"register {person.index}", lambda: register()["number"])
    else:
        register()
    return volunteer


def _is_adult(volunteer: Volunteer, county: DemoCounty) -> bool:
    born = volunteer.person.profile["birth_date"]
    return not is_too_young_for_staff(born, county.clock.now().date())


def appoint_organisers(county: DemoCounty) -> None:
    """Appoint an adult as organiser for each branch, and one from the first town for the county."""
    for branch in (*range(len(county.branches)), 0):
        county.organisers.append(
            next(
                volunteer
                for volunteer in county.participants
                if volunteer.branch == branch and _is_adult(volunteer, county)
            )
        )
    ids = [*(branch.organisation_id for branch in county.branches), county.organisation_id]
    posts = dict(zip(county.organisers, ids, strict=True))

    def appoint(organiser: Volunteer) -> None:
        actions.grant_role(county.coordinator, organiser, "organiser", posts[organiser])

    county.phases.map("负责人 organisers", posts, appoint)


def create_teams(county: DemoCounty) -> None:
    """Create a team in each town, add members and give some volunteers a qualification."""
    for town, leader in zip(county.towns, county.organisers, strict=False):
        name = f"{town.name}巾帼志愿服务队"
        county.team_ids.append(
            actions.create_team(county.coordinator, name, town.organisation_id, leader)
        )

    def join(member: Volunteer) -> None:
        actions.add_member(county.organisers[member.branch], county.team_ids[member.branch], member)

    def qualify(volunteer: Volunteer) -> None:
        body = {"qualifications": [QUALIFICATION]}
        county.coordinator.patch(f"volunteers/{volunteer.volunteer_id}", body)

    candidates = county.volunteers[::_TEAM_MEMBER_EVERY]
    members = [member for member in candidates if member.branch < len(county.team_ids)]
    county.phases.map("服务队 teams", members, join)
    county.phases.map("资格 qualifications", county.volunteers[::_QUALIFIED_EVERY], qualify)
