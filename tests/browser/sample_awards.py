"""An award round with a winner, a notice and an objection, for the page crawls."""

from datetime import timedelta

PAPER = {"confirmed": True, "evidence": "征求意见表"}
STEPS = {"review": {"opinion": "同意推荐"}, "vet": PAPER, "record_consent": PAPER, "publish": {}}
PARTS = {
    f"/desk/{path}/<string:key>{page}": {"key": name}
    for path, name, pages in (
        ("awards", "award_id", ("", "/change", "/close", "/summary")),
        ("nominations", "nomination_id", ("", "/change", "/form", "/award")),
        ("nominations", "winner_id", ("/certificate", "/revoke")),
        ("award-objections", "award_objection_id", ("", "/uphold")),
    )
    for page in pages
} | {"/awards/certificates/<string:nomination_id>": {"nomination_id": "winner_id"}}


def is_similar_page(rule):
    """Return whether a page is one more generated form like those in PARTS, or a redirect."""
    prefixes = ("/desk/awards/<", "/desk/nominations/<", "/desk/award-objections/")
    return rule.startswith(prefixes) and rule not in PARTS


def end_notice(office, nomination_id):
    """Backdate a notice, because other tests share the office's clock."""
    first = f"{office.clock.now() - timedelta(days=30):%Y-%m-%d}"
    nominations = office.live_system.county.databases.registers["nominations"]
    nominations.update_one({"_id": nomination_id}, {"$set": {"notice_from": first}})


def add_award_round(office):
    known, chair = office.known, office.coordinator
    body = {"title": "最美家庭", "level": "county", "nominee_type": "family", "places": 2}
    body |= {
        "organisation_id": chair.organisation_id,
        "starts": "2026-01-01",
        "nominate_by": "2099-12-31",
    }
    known["award_id"] = office.post("awards", body, chair)["award_id"]
    for key, name in (("winner_id", "孟春兰家庭"), ("nomination_id", "曹秋菊家庭")):
        body = {"award_id": known["award_id"], "name": name, "deeds": "孝老爱亲"}
        body["organisation_id"] = office.organiser.organisation_id
        known[key] = office.post("nominations", body, office.organiser)["nomination_id"]
        for step, values in STEPS.items():
            office.post(f"nominations/{known[key]}/{step}", values, chair)
    end_notice(office, known["winner_id"])
    office.post(f"nominations/{known['winner_id']}/award", {}, chair)
    office.post(f"awards/notices/{known['nomination_id']}/objections", {"text": "Incorrect"}, chair)
    known["award_objection_id"] = office.get("award-objections", chair)["items"][0][
        "award_objection_id"
    ]
