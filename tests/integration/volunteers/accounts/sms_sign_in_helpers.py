"""Helpers that test_sms_sign_in.py shares with other test files."""

PHONE, STRANGER = "13900000004", "13812345678"


def request_code(service, phone=PHONE):
    return service.call("POST", "/sessions/sms-code", json={"phone": phone})


def sent_codes(service):
    return [
        row["data"]["code"] for row in service.events() if row["type"].endswith("code_requested")
    ]


def enter_code(service, phone=PHONE):
    return service.call(
        "PUT", "/sessions/sms-code", json={"phone": phone, "code": sent_codes(service)[-1]}
    )


def use_new_code(service, phone=PHONE):
    assert request_code(service, phone).status_code == 204
    return enter_code(service, phone)


def choose(service, offer, **choice):
    return service.call(
        "POST", "/sessions/choice", json={"choice_token": offer["choice_token"], **choice}
    )
