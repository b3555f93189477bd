"""Retry cases for rewards and recognition."""

from tests.integration.hours.access_matrix.callers import COUNTY, PATH, VOLUNTEER
from tests.integration.hours.access_matrix.rewards import ROUTES, prepare
from tests.integration.hours.retry_cases.calls import Call, Commands, Make
from tests.integration.hours.rewards.shop import OFFER, TRAINING
from tests.integration.hours.service import HoursService
from tests.integration.hours.time_credits.wallets import THIRD

SCOPE = f"/{COUNTY}/"


def make_offer(service: HoursService) -> Call:
    prepare(service)
    return Call("/offers", OFFER, SCOPE)


def change_offer(service: HoursService) -> Call:
    """Remove the last two items, so that running it again would be refused."""
    return Call(f"/offers/{prepare(service)['offer']}", {"more": -2}, SCOPE)


def reserve(service: HoursService) -> Call:
    """Reserve the last item, so that running it again would be refused."""
    offer = prepare(service)["offer"]
    service.database["offers"].update_one({"_id": offer}, {"$set": {"stock": 1}})
    return Call(f"/offers/{offer}/reservations", {}, SCOPE)


def hand_over(service: HoursService) -> Call:
    facts = prepare(service)
    return Call(f"/reservations/{facts['reservation']}/hand-over", {"code": facts["code"]}, SCOPE)


def refund(service: HoursService) -> Call:
    key = prepare(service)["reservation"]
    return Call(f"/reservations/{key}/give-back", {"reason": "不需要了"}, SCOPE)


def award(service: HoursService) -> Call:
    prepare(service)
    return Call("/honours", ROUTES["awarding an honour"].body, SCOPE)


def commend(service: HoursService) -> Call:
    prepare(service)
    return Call("/honours/commendations", ROUTES["commending"].body, SCOPE)


def revoke_commendation(service: HoursService) -> Call:
    key = prepare(service)["commendation"]
    return Call(f"/honours/commendations/{key}/revoke", {"reason": "重复登记"}, SCOPE)


def train(service: HoursService) -> Call:
    prepare(service)
    body = {**TRAINING, "volunteer_ids": [THIRD, VOLUNTEER, THIRD]}
    return Call("/trainings", body, PATH, "organiser")


def evaluate(service: HoursService) -> Call:
    """A second evaluation of this kind would be refused."""
    prepare(service)
    return Call("/evaluations", ROUTES["evaluating"].body, PATH, "organiser")


def reinstate(service: HoursService) -> Call:
    path = f"/trainings/{prepare(service)['revoked_training']}/reinstate"
    return Call(path, {"reason": "撤销有误"}, SCOPE)


def revoke(kind: str) -> Make:
    def make(service: HoursService) -> Call:
        return Call(f"/{kind}/{prepare(service)[kind]}/revoke", {"reason": "重复登记"}, SCOPE)

    make.__name__ = f"revoke_{kind}"
    return make


def apply_for_star(service: HoursService) -> Call:
    prepare(service)
    return Call("/stars/applications", None, PATH, "organiser")


def decide_star(service: HoursService) -> Call:
    key = prepare(service)["application"]
    body = {"verdict": "declined", "reason": "材料不全"}
    return Call(f"/stars/applications/{key}/decide", body, SCOPE)


COMMANDS: Commands = {
    "POST /stars/applications": ("id", [apply_for_star]),
    "POST /stars/applications/<key>/decide": ("mark", [decide_star]),
    "POST /honours": ("id", [award]),
    "POST /honours/commendations": ("id", [commend]),
    "POST /honours/commendations/<commendation_id>/revoke": ("mark", [revoke_commendation]),
    "POST /trainings": ("id", [train]),
    "POST /evaluations": ("id", [evaluate]),
    "POST /honours/<key>/revoke": ("mark", [revoke("honours")]),
    "POST /trainings/<key>/reinstate": ("mark", [reinstate]),
    "POST /trainings/<key>/revoke": ("mark", [revoke("trainings")]),
    "POST /evaluations/<key>/revoke": ("mark", [revoke("evaluations")]),
    "POST /offers": ("id", [make_offer]),
    "PATCH /offers/<offer_id>": ("mark", [change_offer]),
    "POST /offers/<offer_id>/reservations": ("id", [reserve]),
    "POST /reservations/<reservation_id>/hand-over": ("mark", [hand_over]),
    "POST /reservations/<reservation_id>/give-back": ("mark", [refund]),
}
