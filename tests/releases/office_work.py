"""Claims, a plan's text and an answered return for a release's data."""

from datetime import date
from random import Random

from deploy.county.people import identity_number
from tests.browser.sample_office import PASSWORD, Plain, SampleOffice

_PLAN = """{year}年工作计划
一、关爱服务
1、3月走访困难妇女。
2、完成“两癌”免费筛查800人。
3、关爱家庭。走访困难家庭90户。
4、关爱儿童。结对帮扶20对。
二、志愿服务
1、做实服务。全年志愿服务不少于800小时。
2、用好妇女儿童之家。全年值班100天。
3、壮大队伍。新建巾帼志愿服务队2支，新招募志愿者50名。
4、建好基层阵地。新建妇女之家2个。
5、选树典型。表彰优秀巾帼志愿者10名，评定星级志愿者5名。"""


def add_claims(office: SampleOffice) -> None:
    """Enter four people: one unclaimed, two with a pending claim and one with an accepted one."""
    _, by_document, by_account, accepted = (_enter(office, number) for number in range(4))
    office.client.send_ok("POST", "/api/v1/volunteers/claims", by_document)
    passport = {"identity": {"kind": "passport", "number": "G12345678"}}
    office.client.send_ok("POST", "/api/v1/volunteers", by_account | passport)
    claim = office.client.send_ok("POST", "/api/v1/volunteers/claims", accepted)
    path = f"volunteers/claims/{claim['claim_id']}/accept"
    office.post(path, {"documents_checked": True}, office.coordinator)
    office.settle()


def _enter(office: SampleOffice, number: int) -> Plain:
    """Enter a person as the coordinator, and return the registration that she would send."""
    born = date(1958, 9, 12 + number)
    document = identity_number("330603", born, "female", Random(number))
    body = {
        "name": f"欧阳{'春夏秋冬'[number]}兰",
        "sex": "female",
        "birth_date": born.isoformat(),
        "identity": {"kind": "resident_card", "number": document},
        "residence_code": "330603",
        "phone": f"1391576{number:04d}",
        "organisation_id": office.organiser.organisation_id,
        "consent_version": office.client.get("/api/v1/volunteers/terms")["consent_version"],
    }
    office.post("volunteers/enter", body, office.coordinator)
    return body | {"password": PASSWORD}


def add_plan_text(office: SampleOffice) -> None:
    """Save a plan with its items and targets, and leave next year's as a draft."""
    year = office.clock.now().year
    draft = _draft_plan(office, year)
    decisions = {
        "year": year,
        "whole_year": True,
        "items": {key: {"title": row["title"]} for key, row in draft["items"].items()},
        "targets": {
            key: {"amount": row["amount"], "measure": row["measure"]}
            for key, row in draft["targets"].items()
        },
    }
    office.post(f"plans/drafts/{draft['draft_id']}/save", decisions, office.coordinator)
    _draft_plan(office, year + 1)


def _draft_plan(office: SampleOffice, year: int) -> Plain:
    body = {"year": year, "text": _PLAN.format(year=year)}
    return office.post("plans/drafts", body, office.coordinator)


def answer_return(office: SampleOffice) -> None:
    """Answer one return of the sample office's notice. The others stay open."""
    path = f"returns/{office.known['return_id']}/answer"
    office.post(path, {"figures": {"womens_groups": "12"}}, office.coordinator)
