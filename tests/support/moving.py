"""The routes whose access and retries tests/integration/imports/test_moving.py checks together."""

IMPORTS = {
    **dict.fromkeys(("organisations", "teams", "qualifications"), "volunteers"),
    **dict.fromkeys(("honours", "trainings"), "hours"),
    "places": "registers",
}
MOVING_ROUTES = ("/api/v1/exports/", *(f"/api/v1/imports/{kind}" for kind in IMPORTS))
SHARED_ROUTES = (*MOVING_ROUTES, "/api/v1/archives")  # the latter: see tests/support/archives.py
