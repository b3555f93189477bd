"""Helpers that test_guardians.py shares with other test files."""

GUARDIAN = {"name": "王芳", "relation": "mother", "phone": "13712345678", "accompanies": True}


def register_child(service):
    return service.register(birth_date="2017-05-01", guardian=GUARDIAN).json["volunteer_id"]


def link(service, child, guardian):
    path = f"/volunteers/{child}/guardians"
    return service.call("POST", path, "root", json={"guardian_id": guardian})
