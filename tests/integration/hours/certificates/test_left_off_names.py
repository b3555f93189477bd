"""A certificate prints the recording organisation for a person in charge who is left off."""

from services.hours.core.ledger.domain.imported import build_import
from shared.ids import id_from
from shared.replicas.left_off_names import digest_names
from tests.integration.hours.certificates.client import (
    LEADER,
    NAMES,
    PATHS,
    TOWN,
    VOLUNTEER,
    CertificateClient,
    text_of,
)
from tests.support.left_off import left_off_list


def test_earlier_and_new_certificates_hide_her_and_stay_valid(client: CertificateClient) -> None:
    name = client.store.replicas.people([LEADER])[LEADER]["name"]
    client.credit_attendance(activity_title=f"{name}义诊")
    earlier = client.issue()
    assert client.verify(earlier)["certificate"]["services"][0]["in_charge"] == name

    client.store.left_off_names.keep([left_off_list(LEADER)])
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
    client.store.left_off_names.keep([left_off_list(erased=digest_names(["陈丽华"]))])
    [line] = client.verify(certificate)["certificate"]["services"]
    assert line["title"] == "一名志愿者义诊"


def test_an_imported_line_hides_her(client: CertificateClient) -> None:
    decision = {
        "volunteer_id": VOLUNTEER,
        "organisation_path": PATHS[TOWN],
        "organisation_id": TOWN,
    }
    decision |= {"import_id": "i", "submitted_by": "a", "approved_by": "b"}
    row = {"key": "1", "date": "2026-05-04", "minutes": 60, "honorary": False}
    row |= {"title": "陈丽华课堂", "source": "陈丽华的台账"}
    credit = build_import(
        id_from("imported"), decision, row, client.service.clock(), client.service.context.zone
    )
    client.service.database["journals"].insert_one(dict(credit))
    certificate = client.issue()
    client.store.left_off_names.keep([left_off_list(present=digest_names(["陈丽华"]))])
    printed = "".join(text_of(client.download(certificate["number"]).data).split())
    assert "一名志愿者" in printed
    assert "陈丽华" not in printed
    [line] = client.verify(certificate)["certificate"]["imported"]
    assert (line["title"], line["source"]) == ("一名志愿者课堂", "一名志愿者的台账")
