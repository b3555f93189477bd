"""A service's processes receive no secret of another service."""

from deploy.local.service_environment import OWN_SECRETS, ServiceEnvironments


def test_secrets_in_the_operators_environment_reach_only_their_service(monkeypatch):
    secrets = {name for names in OWN_SECRETS.values() for name in names}
    for name in secrets:
        monkeypatch.setenv(name, "secret")
    uris = dict.fromkeys(OWN_SECRETS, "")
    environments = ServiceEnvironments({"TOKEN_PUBLIC_KEY": ""}, uris, uris, "", {})
    for service, own in OWN_SECRETS.items():
        assert environments.for_service(service).keys() & secrets <= set(own)
    assert environments.for_service("notifications")["SMTP_PASSWORD"] == "secret"
