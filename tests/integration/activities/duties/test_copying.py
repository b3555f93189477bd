"""Copying a month gives each shift to its usual people, and names everybody whom it leaves out."""

import pytest

from services.activities.store.inventory import INVENTORY
from services.activities.store.link_migrations import link_stand_ins
from shared.contracts.volunteer_fields import ERASED_NAME
from shared.privacy.download import collect
from tests.integration.activities.browsers import organiser_browser
from tests.integration.activities.duties.office import JANUARY, DutyOffice
from tests.support.migrations import run_migration

USUAL = [{"朱红"}, {"李梅", "王兰"}, {"张菊", "朱红"}, set()]


class Wednesdays:
    """朱红 has 2 December, 李梅 and 王兰 the 9th, and 张菊 and 朱红 the 16th."""

    def __init__(self, service):
        self.service = service
        self.duty = DutyOffice(service, weekdays=["wed"], places=2)
        names = ("李梅", "王兰", "张菊", "朱红", "赵芳")
        self.ids = {name: service.put_volunteer(name=name) for name in names}
        for day, people in zip((2, 9, 16), USUAL[:3], strict=True):
            for name in sorted(people):
                self.duty.assign(day, self.ids[name])

    def confirm(self):
        self.duty.act("confirm", {})
        self.service.clock.advance(minutes=5)

    def swap(self, day, name, other_day, other_name=None):
        body = self.duty.seat(day, self.ids[name], other_volunteer_id=self.ids.get(other_name))
        self.duty.act("swaps", body | {"other_shift_id": self.duty.shifts()[other_day]["shift_id"]})

    def replace(self, day, name, other_name):
        body = self.duty.seat(day, self.ids[name], replacement_id=self.ids[other_name])
        self.duty.act("replacements", body)

    def find_sign_up(self, day, name):
        shift_id = self.duty.shifts()[day]["shift_id"]
        return self.service.store.sign_ups.get_for_shift(shift_id, self.ids[name])

    def stand_in(self, day, name, other_name):
        path = f"/sign-ups/{self.find_sign_up(day, name)['_id']}/stand-in-offer"
        self.service.request("POST", path, by=self.ids[name])
        row = self.find_sign_up(day, name)
        path = f"/shifts/{row['shift_id']}/stand-in-offers/{row['stand_in_offer']['offer_id']}/take"
        response = self.service.request("POST", path, {}, by=self.ids[other_name])
        assert response.status_code == 200, response.json

    def store_as_release_0_6(self):
        rows = self.service.store.database["sign_ups"]
        rows.update_many({}, {"$unset": {"covering": ""}})
        rows.update_many({"ended.cause": "exchange"}, {"$set": {"ended.cause": "cover"}})
        run_migration(self.service.store.database, link_stand_ins)

    def copy(self):
        """Return January's people by shift, and each omission as name, reason and covered name."""
        month = self.duty.act("copy", month=JANUARY)
        self.duty.act("discard", month=JANUARY)
        names = {volunteer_id: name for name, volunteer_id in self.ids.items()}
        people = [{seat["name"] for seat in shift["people"]} for shift in month["shifts"]]
        left_out = {
            (row["name"], row["reason"], names.get(row["covered_for_id"]))
            for row in month["left_out"]
        }
        return people, left_out


@pytest.fixture
def rota(service):
    rota = Wednesdays(service)
    rota.confirm()
    return rota


@pytest.mark.parametrize("confirms_first", [True, False])
@pytest.mark.parametrize("confirms_swap", [True, False])
def test_a_swap_does_not_change_the_copy(service, confirms_first, confirms_swap):
    rota = Wednesdays(service)
    if confirms_first:
        rota.confirm()
    rota.swap(9, "王兰", 16, "朱红")
    if confirms_swap:
        rota.confirm()

    people, left_out = rota.copy()

    assert people == USUAL
    assert left_out == {("朱红", "cover", "王兰"), ("王兰", "cover", "朱红")}


@pytest.mark.parametrize("is_confirmed", [True, False])
def test_a_move_to_a_free_place_does_not_change_the_copy(service, is_confirmed):
    rota = Wednesdays(service)
    if is_confirmed:
        rota.confirm()
    rota.swap(9, "王兰", 23)
    rota.confirm()

    assert rota.copy() == (USUAL, {("王兰", "cover", None)})


def test_whoever_takes_over_from_cover_covers_for_the_usual_person(rota):
    rota.swap(9, "王兰", 16, "朱红")
    rota.confirm()
    rota.replace(9, "朱红", "赵芳")
    rota.confirm()

    assert rota.copy() == (USUAL, {("赵芳", "cover", "王兰"), ("王兰", "cover", "朱红")})


@pytest.mark.parametrize("is_from_0_6", [False, True])
def test_swapping_back_leaves_nobody_as_cover(rota, is_from_0_6):
    rota.swap(9, "王兰", 16, "朱红")
    rota.confirm()
    if is_from_0_6:
        rota.store_as_release_0_6()
    rota.swap(9, "朱红", 16, "王兰")
    rota.confirm()

    people, left_out = rota.copy()

    assert people == USUAL
    assert {reason for _, reason, _ in left_out} == ({"unrecorded_swap"} if is_from_0_6 else set())


def test_a_swap_from_release_0_6_is_copied_as_served_and_named(rota):
    rota.swap(9, "王兰", 16, "朱红")
    rota.confirm()
    rota.store_as_release_0_6()

    people, left_out = rota.copy()

    assert people == [{"朱红"}, {"李梅", "朱红"}, {"张菊", "王兰"}, set()]
    assert left_out == {("王兰", "unrecorded_swap", None), ("朱红", "unrecorded_swap", None)}


@pytest.mark.parametrize("is_from_0_6", [False, True])
def test_a_stand_in_covers_until_she_gives_the_place_back(rota, is_from_0_6):
    rota.stand_in(9, "王兰", "朱红")
    if is_from_0_6:
        rota.store_as_release_0_6()
    assert rota.copy() == (USUAL, {("朱红", "cover", "王兰")})

    rota.stand_in(9, "朱红", "王兰")

    assert rota.copy() == (USUAL, set())


@pytest.mark.parametrize(
    ("duplicate", "kept"), [("王兰", "赵芳"), ("王兰", "朱红"), ("朱红", "赵芳")]
)
def test_cover_follows_a_merge_and_its_undo(service, rota, duplicate, kept):
    rota.replace(9, "王兰", "朱红")
    rota.confirm()
    before = rota.copy()
    duplicate_id = rota.ids[duplicate]
    kept_id = rota.ids[kept]
    merge = {"merged_into": kept_id, "merge_chain": [kept_id], "merge_targets": [kept_id]}

    service.put_volunteer(kept_id, name=kept, revision=2, merged_ids=[duplicate_id])
    service.put_volunteer(duplicate_id, name=duplicate, revision=2, status="left", **merge)

    people, _ = rota.copy()
    assert people == [{kept if name == duplicate else name for name in names} for names in USUAL]

    merge |= {"merged_into": None, "merge_chain": []}
    service.put_volunteer(kept_id, name=kept, revision=3, merged_ids=[])
    service.put_volunteer(duplicate_id, name=duplicate, revision=3, **merge)

    assert rota.copy() == before


def test_the_cover_of_an_erased_volunteer_is_not_copied_and_is_not_told_her_id(service, rota):
    rota.replace(9, "王兰", "赵芳")
    rota.confirm()
    database = service.store.database

    service.put_volunteer(rota.ids["王兰"], name=ERASED_NAME, revision=2, status="left")

    people, left_out = rota.copy()
    assert people[1] == {"李梅"}
    assert left_out == {("赵芳", "cover", "王兰"), (ERASED_NAME, "not_member", None)}
    download = str(collect("activities", database, INVENTORY, [rota.ids["赵芳"]]))
    assert "赵芳" in download
    assert rota.ids["王兰"] not in download


def test_each_usual_person_who_is_not_copied_is_named_with_the_reason(service, rota):
    duty = rota.duty
    duty.assign(30, rota.ids["赵芳"])
    duty.act("removals", duty.seat(2, rota.ids["朱红"]))
    rota.confirm()
    duty.ok("POST", "/leave", {"volunteer_id": rota.ids["李梅"], "first_day": "2027-01-13"})
    duty.ok("DELETE", f"/people/{rota.ids['张菊']}")

    assert rota.copy()[1] == {
        ("赵芳", "no_shift", None),
        ("朱红", "withdrawn", None),
        ("李梅", "on_leave", None),
        ("张菊", "not_member", None),
    }


def read_left_out(service, duty, language="zh"):
    """Copy into January on its page, and return the lines about those who were left out."""
    url = f"/office{duty.path}?month={JANUARY}&blank=1"
    page = organiser_browser(service, language).get(url)
    label = {"zh": "沿用上月", "en": "Copy last month"}[language]
    [form] = [form for form in {*page.forms.values()} if label in form.text]
    return [line.text for line in form.submit().follow().html.select("#left-out li")]


def test_the_page_says_that_each_side_of_a_swap_has_her_usual_day_back(service, rota):
    rota.swap(9, "王兰", 16, "朱红")
    rota.confirm()

    assert read_left_out(service, rota.duty) == [
        "朱红（12月9日）：只是替王兰值班，2027年1月13日已排回王兰。",
        "王兰（12月16日）：只是替朱红值班，2027年1月20日已排回朱红。",
    ]
    assert read_left_out(service, rota.duty, "en")[0] == (
        "朱红 (9 Dec): only covered for 王兰, who has her usual shift back on 13 Jan 2027."
    )


def test_the_page_names_the_day_of_leave_and_does_not_call_that_shift_given_back(service, rota):
    rota.replace(9, "王兰", "赵芳")
    rota.confirm()
    rota.duty.ok("POST", "/leave", {"volunteer_id": rota.ids["王兰"], "first_day": "2027-01-13"})

    assert set(read_left_out(service, rota.duty)) == {
        "赵芳（12月9日）：只是替王兰值班。",
        "王兰（12月9日）：对应的2027年1月13日已请假。",
    }
    assert "王兰 (9 Dec): is on leave on 13 Jan 2027." in read_left_out(service, rota.duty, "en")


def test_the_page_tells_a_holiday_from_a_week_that_the_month_lacks(service):
    duty = DutyOffice(service, weekdays=["wed", "fri"])
    duty.assign(4, service.put_volunteer(name="李梅"))  # the first Friday
    duty.assign(30, service.put_volunteer(name="赵芳"))  # the fifth Wednesday
    duty.act("confirm", {})

    assert read_left_out(service, duty) == [
        "李梅（12月4日）：对应的2027年1月1日不值班（元旦）。",
        "赵芳（12月30日）：本月没有可排的对应班次。",
    ]
    assert read_left_out(service, duty, "en")[0] == (
        "李梅 (4 Dec): there is no duty on 1 Jan 2027 (New Year's Day)."
    )
