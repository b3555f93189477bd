"""Certificates and filled templates name no signatory who has left, in all services together.

Zheng is East Town's only coordinator, Mei a volunteer there, and Chen the county's administrator.
The chair, 陈月华, has no account.
"""

from contextlib import ExitStack
from copy import deepcopy
from io import BytesIO
from zipfile import ZipFile

import pytest

from services.hours.benefits.certificates.domain.refusals import SignatoryDeparted
from services.hours.benefits.certificates.operations.issuers import with_signatories
from services.hours.reporting.handovers.operations import files, review, templates
from services.hours.reporting.handovers.operations.settings import save_settings
from shared.contracts.catalogue import SERVICES
from shared.pages.gathering import decode
from shared.spreadsheets.templates.blanking import Hints
from tests.integration.hours.handovers.desk import SETTINGS
from tests.simulation.cast import PASSWORD
from tests.simulation.county import County, Memory
from tests.simulation.feature import load_features
from tests.simulation.system import open_system
from tests.support.databases import borrowed_database
from tests.support.form_templates import build
from tests.support.pages import open_browser

CHEN, ZHENG, MEI = "Administrator Chen", "East coordinator Zheng", "Mei"
CHAIR = "陈月华"


@pytest.fixture(scope="module")
def start(mongo_uri):
    with ExitStack() as stack:
        names = {name: stack.enter_context(borrowed_database(mongo_uri, name)) for name in SERVICES}
        system = stack.enter_context(open_system(mongo_uri, names))
        county = County(system, Memory(), set())
        for setup in load_features()["founding"].setups:
            setup(county)
            county.bus.settle()
        yield system, system.save(), county.memory


class Town:
    """East Town, whose certificates and monthly form name Zheng."""

    def __init__(self, county):
        self.county = county
        self.id = county.organisation("East Town").id
        self.context = county.system.contexts["hours"]
        self.zheng = county.person(ZHENG)
        self.name, self.phone = self.contact_of(ZHENG)
        self.set_signatories(ZHENG, handler=self.name, contact=f"东街1号 {self.phone}")
        self.template_id = self._upload_form()
        county.wait_until(county.from_now(minutes=1))

    def _upload_form(self):
        def draw(book):
            sheet = book.add_worksheet()
            sheet.write_row("A1", ["姓名", "服务日期", "服务时长", "备注"])
            sheet.write_row(
                "A5", [f"填表人：{self.name}", f"审核人：{CHAIR}", "联系电话：", int(self.phone)]
            )

        arguments = {"by": self.county.identity(self.zheng), "context": self.context}
        upload = templates.Upload("月报.xlsx", build(draw), Hints())
        template_id = templates.add_template(self.id, "月报", upload, **arguments)["_id"]
        columns = [*SETTINGS["columns"], {"holds": "fixed", "text": f"联系人{self.name}"}]
        save_settings(template_id, {**SETTINGS, "name": "月报", "columns": columns}, **arguments)
        return template_id

    def contact_of(self, label):
        profile = self.county.profile(self.county.person(label))
        return profile["name"], profile["phone"].removeprefix("+86")

    def call(self, label, route, **body):
        result = self.county.call(self.county.person(label), route, **body)
        self.county.bus.settle()
        return result

    def set_signatories(self, label, **texts):
        self.call(label, f"PUT certificates/issuers/{self.id}", responsible=CHAIR, **texts)

    def forget_links(self):
        """Store the signatories as release 0.7 did."""
        self.county.db.hours["issuers"].update_many({}, {"$unset": {"staff_ids": 1}})

    def outdated_fields(self):
        return self.call(CHEN, f"GET certificates/issuers/{self.id}")["outdated_fields"]

    def printed(self):
        store = self.context.store
        issuer = with_signatories(store.replicas.organisation(self.id), store=store)
        return issuer.responsible, issuer.handler, issuer.contact

    def fill_form(self):
        """Return all the text in the file that Chen gets, and the reasons of its warnings."""
        arguments = {"by": self.county.identity(self.county.person(CHEN)), "context": self.context}
        template = templates.get_template(self.template_id, **arguments)
        contents = files.describe_services(template, [], {}, self.context.today, None)
        checked = review.review_file(template, contents, **arguments)
        with ZipFile(BytesIO(checked.writer.write([]))) as file:
            text = "".join(file.read(name).decode() for name in file.namelist())
        text += checked.writer.columns[3].write({})
        return text, {unused["reason"] for unused in checked.unused_text}

    def page(self, label, path):
        token = self.county.token(self.county.person(label))
        application = self.county.system.clients["hours"].application
        return open_browser(application, token, language="en").get(path)


@pytest.fixture
def town(start):
    system, state, memory = start
    system.reset(state)
    return Town(County(system, deepcopy(memory), set()))


def remove_role(town):
    town.call(CHEN, f"DELETE grants/{town.zheng.id}/coordinator/{town.id}")


def step_down(town):
    town.call(ZHENG, f"DELETE grants/{town.zheng.id}/coordinator/{town.id}")


def die(town):
    town.call(CHEN, f"POST volunteers/{town.zheng.id}/death")


def suspend(town):
    town.call(CHEN, f"POST volunteers/{town.zheng.id}/suspend", reason="调查期间")


def erase(town):
    town.call(ZHENG, "POST volunteers/me/erasure", password=PASSWORD)


@pytest.mark.parametrize("is_linked", [True, False], ids=["linked", "release 0.7"])
@pytest.mark.parametrize("leave", [remove_role, step_down, suspend, die, erase])
def test_next_papers_ask_who_signs_now_and_keep_the_chair(town, leave, is_linked):
    if not is_linked:
        town.forget_links()
    assert town.printed() == (CHAIR, town.name, f"东街1号 {town.phone}")
    assert town.phone in town.fill_form()[0]
    leave(town)

    with pytest.raises(SignatoryDeparted):
        town.printed()
    assert town.outdated_fields() == ["handler", "contact"]
    page = town.page(CHEN, f"/office/hours/certificates?organisation_id={town.id}")
    page.mustcontain("Who signs now?", CHAIR, no=[town.name, town.phone])
    text, reasons = town.fill_form()
    assert town.name not in text
    assert town.phone not in text
    assert f"审核人：{CHAIR}" in text
    assert f"填表人：{town.contact_of(CHEN)[0]}" in text
    assert ("departed_staff" in reasons) == (leave is not erase)

    town.set_signatories(CHEN, handler="何静", contact="0575-12338")
    assert town.printed() == (CHAIR, "何静", "0575-12338")


@pytest.mark.parametrize("leave", [remove_role, step_down, die, erase])
def test_public_contact_details_lose_her_name_and_number(town, leave):
    site = town.county.system.contexts["volunteers"].store.site
    now = town.context.clock()
    site.change(site.get(), {"contact": f"0575-88123456 {town.name} {town.phone}"}, now)
    site.change(site.get_branch(town.id), {"contact": f"联系人{town.name} {town.phone}"}, now)
    leave(town)
    assert site.get()["contact"] == "0575-88123456"
    assert site.get_branch(town.id)["contact"] is None


def test_public_contact_details_of_a_namesake_stay(town):
    site = town.county.system.contexts["volunteers"].store.site
    contact = f"{town.name} 13700000000"
    site.change(site.get(), {"contact": contact}, town.context.clock())
    remove_role(town)
    assert site.get()["contact"] == contact


def test_village_that_absorbs_another_keeps_its_own_signatories(town):
    ids = []
    for name, handler in (("柳湾村", town.name), ("河东村", "何静")):
        village = {"name": name, "level": "village", "parent_id": town.id}
        ids.append(town.call(CHEN, "POST organisations", **village)["organisation_id"])
        texts = {"responsible": CHAIR, "handler": handler, "contact": "12338"}
        town.call(CHEN, f"PUT certificates/issuers/{ids[-1]}", **texts)
    merger = {"from_organisation_id": ids[0], "to_organisation_id": ids[1], "hands_over": True}
    town.call(CHEN, "POST successions", reason="并村", **merger)
    remove_role(town)
    store = town.context.store
    assert with_signatories(store.replicas.organisation(ids[1]), store=store).handler == "何静"


def test_merged_signatory_is_asked_for_until_the_kept_profile_has_her_role(town):
    kept_id = town.county.person(MEI).id
    remove_role(town)
    checks = {"documents_checked": True, "phone_checked": True}
    town.call(CHEN, f"POST volunteers/{town.zheng.id}/merge", into=kept_id, reason="重复", **checks)
    assert town.outdated_fields() == ["handler", "contact"]
    body = {"volunteer_id": kept_id, "organisation_id": town.id}
    town.call(CHEN, "POST grants", role="coordinator", **body)
    assert town.outdated_fields() == []


def test_similar_name_is_not_taken_for_hers_and_her_own_can_be_entered_again(town):
    town.set_signatories(ZHENG, handler=f"{town.name}芳", contact="0575-12338")
    town.county.wait_until(town.county.from_now(minutes=1))
    remove_role(town)
    assert town.outdated_fields() == []
    town.page(CHEN, f"/office/hours/certificates?organisation_id={town.id}").mustcontain(
        "Check them"
    )
    town.set_signatories(CHEN, handler=town.name, contact="0575-12338")
    assert town.printed()[1] == town.name


def test_village_that_moves_to_another_town_stops_naming_the_first_towns_cadre(town):
    village = {"name": "柳湾村", "level": "village", "parent_id": town.id}
    village_id = town.call(CHEN, "POST organisations", **village)["organisation_id"]
    route = f"certificates/issuers/{village_id}"
    town.call(CHEN, f"PUT {route}", responsible=CHAIR, handler=town.name, contact="12338")
    assert town.call(CHEN, f"GET {route}")["outdated_fields"] == []
    parent_id = town.county.organisation("West Town").id
    town.call(CHEN, f"PATCH organisations/{village_id}", parent_id=parent_id)
    assert town.call(CHEN, f"GET {route}")["outdated_fields"] == ["handler"]


def test_today_asks_the_next_coordinator(town):
    body = {"volunteer_id": town.county.person(MEI).id, "organisation_id": town.id}
    town.call(CHEN, "POST grants", role="coordinator", **body)
    assert "Who signs" not in str(decode(town.page(MEI, "/hours/parts/tasks").text))
    remove_role(town)
    assert "Who signs" in str(decode(town.page(MEI, "/hours/parts/tasks").text))


def test_change_of_name_and_number_does_not_hide_her_departure(town):
    changes = {"name": "郑新名", "phone": "+8613700000000"}
    town.county.db.hours["people"].update_one({"_id": town.zheng.id}, {"$set": changes})
    assert town.outdated_fields() == []
    town.county.db.hours["people"].update_one({"_id": town.zheng.id}, {"$set": {"roles": []}})
    assert town.outdated_fields() == ["handler", "contact"]


def test_names_of_release_07_are_all_asked_for_if_she_was_erased_before_the_upgrade(town):
    typed = town.county.db.hours["issuers"].find_one({"_id": town.id}, {"staff_ids": 0})
    erase(town)
    town.county.db.hours["issuers"].replace_one({"_id": town.id}, typed)
    assert town.outdated_fields() == ["responsible", "handler", "contact"]


@pytest.mark.parametrize("has_left", [False, True])
@pytest.mark.parametrize("parts", [["roles", "papers"], ["roles"]])
def test_hand_over_passes_her_name_and_number_if_that_is_ticked(town, parts, has_left):
    town.forget_links()
    branch = town.county.system.contexts["volunteers"].store.site
    branch.change(branch.get_branch(town.id), {"contact": town.phone}, town.context.clock())
    if has_left:
        remove_role(town)
    listed = town.page(CHEN, f"/hours/parts/work/{town.zheng.id}?organisation_id={town.id}")
    listed.mustcontain(town.phone, "月报")
    body = {"predecessor_id": town.zheng.id, "successor_id": town.county.person(MEI).id}
    sent = town.call(CHEN, "POST grants/hand-overs", parts=parts, **body)
    town.call(
        MEI, "POST grants/hand-overs/accept", hand_over_id=sent["hand_over_id"], password=PASSWORD
    )

    name, phone = town.contact_of(MEI)
    text, reasons = town.fill_form()
    assert town.name not in text
    if "papers" in parts:
        assert town.printed() == (CHAIR, name, f"东街1号 {phone}")
        assert f"联系人{name}" in text
        assert phone in text
        assert "departed_staff" not in reasons
        assert branch.get_branch(town.id)["contact"] == (None if has_left else phone)
    else:
        assert town.outdated_fields() == ["handler", "contact"]
        assert phone not in text
