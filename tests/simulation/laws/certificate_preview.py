"""The preview is the effect, for certificates: it issues nothing, and says what is then printed."""

from tests.simulation.county import County, Reply
from tests.simulation.laws.preview import report_mismatch
from tests.simulation.laws.requests import Request, Send

_OPERATIONS = ("POST certificates", "POST certificates/prints")
_WRITTEN_BY_ISSUING = ("certificates", "certificate_prints", "signing_keys")

ROUTES = tuple(f"{operation}/preview" for operation in _OPERATIONS)


def check(county: County, request: Request, send: Send) -> Reply:
    """Preview the request, send it with the fingerprint, and verify each certificate."""
    if request.operation not in _OPERATIONS:
        return send(request)
    county.bus.settle()
    before = _count_records(county)
    preview = county.send(request.person, f"{request.operation}/preview", json=request.body)
    if _count_records(county) != before:
        report_mismatch(county, request, "writing nothing", "It stored a record.")
    if preview.ok:
        request = request.with_body(request.body | {"fingerprint": preview.data["fingerprint"]})
    reply = send(request)
    if preview.ok != reply.ok and reply.status != 429:  # only issuing is rate-limited
        detail = f"The preview answers {preview.problem}, and the action {reply.problem}."
        report_mismatch(county, request, "whether it is refused", detail)
    elif reply.ok:
        _compare(county, request, preview.data, reply.data)
    return reply


def _count_records(county: County) -> list[int]:
    return [county.db.hours[name].count_documents({}) for name in _WRITTEN_BY_ISSUING]


def _compare(county: County, request: Request, preview: dict, issued: dict) -> None:
    if preview.get("skipped") != issued.get("skipped"):
        report_mismatch(county, request, "who is left out", str(issued["skipped"]))
    drafts = {(row.pop("volunteer_id"), row.pop("issuer_id")): row for row in preview["items"]}
    rows = [county.db.hours["certificates"].find_one(item["number"]) for item in issued["items"]]
    if sorted(drafts) != sorted((row["volunteer_id"], row["issuer_id"]) for row in rows):
        report_mismatch(county, request, "the certificates", f"{len(rows)} were issued.")
        return
    for row in rows:
        draft = drafts[row["volunteer_id"], row["issuer_id"]]
        if sum(line["minutes"] for line in draft["summary"]) != row["minutes"]:
            report_mismatch(county, request, "the summary's total", str(draft["summary"]))
        reply = county.send(None, f"GET certificates/{row['_id']}/check?c={row['code']}")
        printed = reply.data["certificate"] if reply.ok else None
        for name in draft if printed else ():
            if draft[name] != printed.get(name):
                report_mismatch(county, request, name, f"{draft[name]} became {printed.get(name)}.")
