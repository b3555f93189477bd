"""The sample office's rights desk, staffed by the coordinator, and a request in progress."""


def set_up_desk(office):
    coordinator, administrator = office.coordinator, office.people["administrator"]
    colleague, scope = office.register_volunteer(), {"organisation_id": coordinator.organisation_id}
    office.post(
        "grants",
        {**scope, "volunteer_id": colleague.volunteer_id, "role": "coordinator"},
        administrator,
    )
    colleague.token = office.client.send_ok(
        "POST", "/api/v1/sessions", {"phone": colleague.phone, "password": colleague.password}
    )["access_token"]
    office.people["colleague"] = colleague
    seat = office.post(
        "desk-members", {**scope, "volunteer_id": coordinator.volunteer_id}, colleague
    )["desk_member_id"]
    office.post(f"desk-members/{seat}/confirm", None, administrator)
    values = {
        "channel": "visit",
        "category": "domestic_violence",
        "story": "Threats at home",
        "petition": True,
    }
    request = office.post("help-requests", values, coordinator)["help_request_id"]
    office.post(f"help-requests/{request}/accept", {}, coordinator)
    office.known |= {"desk_member_id": seat, "help_request_id": request}
    incident = office.post("incidents", {"what": "A rumour online"}, office.people["volunteer"])
    office.known["incident_id"] = incident["incident_id"]
