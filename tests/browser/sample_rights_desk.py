"""The scene's rights desk, on which the coordinator sits, and a request that is in progress."""


def set_up_desk(scene):
    coordinator, administrator = scene.coordinator, scene.people["administrator"]
    colleague, scope = scene.newcomer(), {"organisation_id": coordinator.organisation_id}
    scene.post(
        "grants",
        {**scope, "volunteer_id": colleague.volunteer_id, "role": "coordinator"},
        administrator,
    )
    colleague.token = scene.client.send_ok(
        "POST", "/api/v1/sessions", {"phone": colleague.phone, "password": colleague.password}
    )["access_token"]
    scene.people["colleague"] = colleague
    seat = scene.post(
        "desk-members", {**scope, "volunteer_id": coordinator.volunteer_id}, colleague
    )["desk_member_id"]
    scene.post(f"desk-members/{seat}/confirm", None, administrator)
    values = {
        "channel": "visit",
        "category": "domestic_violence",
        "story": "Threats at home",
        "petition": True,
    }
    request = scene.post("help-requests", values, coordinator)["help_request_id"]
    scene.post(f"help-requests/{request}/accept", {}, coordinator)
    scene.known |= {"desk_member_id": seat, "help_request_id": request}
    incident = scene.post("incidents", {"what": "A rumour online"}, scene.people["volunteer"])
    scene.known["incident_id"] = incident["incident_id"]
