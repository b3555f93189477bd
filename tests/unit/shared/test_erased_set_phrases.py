"""An erasure leaves an office's set phrases in imports' reports and in past events."""

from shared.privacy.redaction import Redactor
from shared.privacy.reports import IMPORT_JOBS, NameRedactor


def test_an_imports_report_keeps_a_set_phrase():
    job = {"file_name": "平安家庭和传统文化名单（平安、文化）.xlsx"}
    redacted = NameRedactor(["平安", "文化"], ()).redact_report(IMPORT_JOBS, job)
    assert redacted == {"file_name": "平安家庭和传统文化名单（***、***）.xlsx"}


def test_an_event_keeps_an_excerpt_that_has_only_a_set_phrase():
    redactor = Redactor((), (), names=["平安"])
    event = {"data": {"summary_excerpt": "评选平安家庭"}}
    assert redactor.redact_event(event) == event
    assert redactor.redact_event({"data": {"summary_excerpt": "平安评选平安家庭"}}) == {"data": {}}
