"""The checks of a large county's crawled pages."""

import re
from collections import Counter, defaultdict
from collections.abc import Iterable

from tests.access.office import Office
from tests.large_county.changes import ChangeWatch
from tests.large_county.crawling import Page, list_choices, open_page, submit_untouched

# A list with fewer is about one town or one record, and is not meant to offer the whole county.
_MIN_COUNTY_WIDE = 30
_NOT_PLAIN_EDITS = re.compile(
    r"/death$"  # saving it is what records a death
    r"|^/office/settings/(sending|local/group)"  # the county has no channel, so these are blank
    r"|^/office/hours/lines/"  # it is sent to another service
)


def find_cut_lists(office: Office, pages: Iterable[Page]) -> tuple[list[str], dict[str, set[str]]]:
    """Return the faults of the county-wide lists, and the names of the sound ones by URL."""
    db = office.county.db
    active = {"status": "active"}
    expected = {
        "villages": db.volunteers["organisations"].distinct("_id", active | {"level": "village"}),
        "teams": db.volunteers["teams"].distinct("_id", active),
        "venues": db.registers["places"].distinct("_id", {"status": "open"}),
    }
    faults, whole_lists = [], defaultdict(set)
    for page in pages:
        for name, labels in list_choices(page):
            for kind, ids in expected.items():
                offered = labels.keys() & ids
                if len(offered) < _MIN_COUNTY_WIDE:
                    continue
                counts = Counter(labels[key] for key in offered if "\u3000" not in labels[key])
                if len(offered) < len(ids):
                    faults.append(f"{page.url}: {name} has {len(offered)} of {len(ids)} {kind}")
                elif max(counts.values(), default=0) > 1:
                    faults.append(f"{page.url}: {name} does not tell namesakes apart")
                else:
                    whole_lists[page.url].add(name)
    return faults, whole_lists


def find_unasked_changes(office: Office, pages: Iterable[Page]) -> tuple[list[str], set[str]]:
    """Submit each edit form untouched. Return the faults, and the URLs whose forms were saved."""
    watch, faults, saved_urls = ChangeWatch(office.county), [], set()
    for crawled in pages:
        if _NOT_PLAIN_EDITS.search(crawled.url):
            continue
        for position, element in enumerate(crawled.response.html.find_all("form")):
            if not element.select_one("[name=revision]"):
                continue
            url = crawled.url
            form = open_page(office, crawled.caller, url).response.forms[position]
            response = submit_untouched(form)
            if response.status_int != 303:
                faults.append(f"{url} answers {response.status_int}")
                continue
            saved_urls.add(url)
            faults += (f"{url} changes {change}" for change in watch.list_changes())
            # A revision digests the values that its form shows, and so covers the encrypted ones.
            again = open_page(office, crawled.caller, url).response.forms[position]
            if again["revision"].value != form["revision"].value:
                faults.append(f"{url} shows other values after saving")
    return faults, saved_urls
