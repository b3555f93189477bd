"""Checks shared by the tests of both services' archive packages."""

import io
import json
import tempfile
from pathlib import Path
from zipfile import ZipFile

import bagit
from pypdf import PdfReader

from tests.integration.shared.retries import KEY


def unpack(content, folder):
    """Extract and validate a package, and return the bag's folder."""
    target = Path(tempfile.mkdtemp(dir=folder))
    with ZipFile(io.BytesIO(content)) as archive:
        archive.extractall(target)
    [root] = target.iterdir()
    bag = bagit.Bag(str(root))
    bag.validate()
    assert bag.version_info == (1, 0)
    return root


def catalogue(root):
    return json.loads((root / "data/归档文件目录.json").read_bytes())["items"]


def pdf_text(content):
    pages = PdfReader(io.BytesIO(content)).pages
    return "".join("".join(page.extract_text() for page in pages).split())


def item_text(root, item):
    return pdf_text((root / "data" / item["files"][0]).read_bytes())


def check_access_and_retries(client, url, body, database, owner, organiser, outsider):
    """Call every route without the right, and repeat both commands after losing their responses."""
    created = client.post(url, json=body, headers=owner | KEY).json
    rules = [rule for rule in client.application.url_map.iter_rules() if rule.rule.startswith(url)]
    assert len(rules) == 6
    for rule in rules:
        [method] = rule.methods - {"HEAD", "OPTIONS"}
        path = rule.rule.replace("<string:archive_id>", created["archive_id"])
        public, staff, other = (
            client.open(path, method=method, json=body, headers=headers)
            for headers in ({}, organiser, outsider)
        )
        assert (public.status_code, staff.status_code) == (401, 403)
        assert other.status_code in (403, 404) or other.json == {"items": [], "next_cursor": None}
    for _ in range(2):
        assert client.delete(f"{url}/{created['archive_id']}", headers=owner).status_code == 204
    database.idempotency.delete_many({})
    assert client.post(url, json=body, headers=owner | KEY).json == created | {"state": "deleted"}
