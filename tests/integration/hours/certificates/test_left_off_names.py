"""A certificate prints the recording organisation for a person in charge who is left off."""

from shared.replicas.left_off_names import LIST_ID, digest_names
from tests.integration.hours.certificates.client import (
    LEADER,
    NAMES,
    TOWN,
    CertificateClient,
    text_of,
)


def test_earlier_and_new_certificates_hide_her_and_stay_valid(client: CertificateClient) -> None:
    name = client.store.copies.people([LEADER])[LEADER]["name"]
    client.credit_attendance(activity_title=f"{name}义诊")
    earlier = client.issue()
    assert client.verify(earlier)["certificate"]["services"][0]["in_charge"] == name

    chosen = {"list_id": LIST_ID, "volunteer_ids": [LEADER], "revision": 1}
    client.store.left_off_names.keep([chosen])
    new = client.issue(language="en")

    assert name not in str(client.store.certificates.issued.find(new["number"]))
    for certificate in (earlier, new):
        result = client.verify(certificate)
        assert result["state"] == "stands"
        [line] = result["certificate"]["services"]
        assert (line["title"], line["in_charge"]) == ("一名志愿者义诊", NAMES[TOWN])
        assert name not in text_of(client.download(certificate["number"]).data)


def test_a_title_hides_her_after_her_erasure(client: CertificateClient) -> None:
    client.credit_attendance(activity_title="陈丽华义诊")
    certificate = client.issue()
    erased = {"volunteer_ids": [], "erased_digests": digest_names(["陈丽华"])}
    client.store.left_off_names.keep([{"list_id": LIST_ID, "revision": 1, **erased}])
    [line] = client.verify(certificate)["certificate"]["services"]
    assert line["title"] == "一名志愿者义诊"
