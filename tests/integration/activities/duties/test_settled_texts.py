"""A rota keeps its unused text only while that text matters."""

from services.activities.staffing.duties.operations.days import keep_duties
from tests.integration.activities.browsers import organiser_browser
from tests.integration.activities.duties.rota_office import RotaOffice


def test_unused_text_goes_after_a_day_unless_it_holds_up_a_turn(service):
    duty = RotaOffice(service)
    rows = ["12月2日|沈桂芳|带钥匙", "12月4日|顾玉兰|去县里开会", "奉献友爱互助进步"]
    form = organiser_browser(service, "zh").get(duty.url.replace("?", "/import?")).forms["rota"]
    form["text"] = "\n".join(["日期|值班人|备注", *rows]).replace("|", "\t")
    form.submit()
    duty.answer(duty.answer(duty.rotas()[0], "texts", value="each"), "text", value="yes")

    def stored_words():
        keep_duties(context=service.context)
        stored = str(service.store.duty_rotas.rows.find_one()["unused_text"])
        return [word for word in ("钥匙", "开会", "奉献") if word in stored]

    assert stored_words() == ["钥匙", "开会", "奉献"]
    service.clock.advance(days=2)
    assert stored_words() == ["开会"]
    duty.answer(duty.rotas()[0], "text", value="yes")
    assert duty.seats() == ["2 沈桂芳 drafted", "4 顾玉兰 drafted"]
