"""Divide the site's daily limit of SMS codes, so that one county cannot use it all.

A branch's share is its number of codes a day. The top administrator can fix a share. The rest is
divided equally among the other counties, if the site has several, and one COMMON share for
everybody else. With 1,000 codes, three counties and 400 fixed for the first, the other two and
COMMON get 200 each.

A *stranger* has a phone number that neither a code nor staff have vouched for; others are
*members*. Where there are shares, a code adds to three counters: that of the share's strangers or
members, that of the share, and TOTAL.
"""

from collections.abc import Collection, Mapping
from dataclasses import dataclass
from functools import cached_property

from services.volunteers.core.records.domain.types import Volunteer
from shared.refusal import Invalid

DEFAULT_LIMIT = 1_000
MAX_LIMIT = 100_000
TOTAL = ""
COMMON = "common"
"""The names of two counters. A branch's counter is named by its id."""


class SharesAboveLimit(Invalid):
    zh = (
        "分给下级组织的短信合计{fixed}条，全站每天只有{total}条，其他组织将无短信可用。"
        "请减少分配的条数，或提高全站上限。"
    )
    en = (
        "The shares add up to {fixed} of the site's {total} codes a day, which leaves too few "
        "for everybody else. Lower a share or raise the site's limit."
    )


@dataclass(frozen=True)
class SmsBudget:
    """The site's limit, and the shares that the top administrator has fixed, by branch."""

    total: int
    fixed: Mapping[str, int]
    county_ids: Collection[str]

    @cached_property
    def _automatic(self) -> list[str]:
        """The ids of the counties that get an equal share."""
        county_ids = self.county_ids if len(self.county_ids) > 1 else ()
        return [key for key in county_ids if key not in self.fixed]

    @property
    def _available(self) -> int:
        """The maximum sum of fixed shares, leaving one code per automatic share and for COMMON."""
        return self.total - len(self._automatic) - 1

    @cached_property
    def shares(self) -> dict[str, int]:
        """The codes a day by counter. Fixed shares shrink in proportion if they no longer fit."""
        shares = dict(self.fixed)
        promised = sum(self.fixed.values())
        if promised > self._available:
            shares = {key: max(1, n * self._available // promised) for key, n in shares.items()}
        equal = (self.total - sum(shares.values())) // (len(self._automatic) + 1)
        shares |= dict.fromkeys(self._automatic, max(1, equal))
        return shares | {COMMON: max(1, self.total - sum(shares.values()))}

    def check(self) -> None:
        """Raise SharesAboveLimit unless the fixed shares fit."""
        if self.fixed and (fixed := sum(self.fixed.values())) > self._available:
            raise SharesAboveLimit(field="sms_code_limit", fixed=fixed, total=self.total)

    def counter_of(self, branch_id: str) -> str:
        """Name the counter of the share that a branch's people use."""
        if len(self.shares) == 1:
            return TOTAL
        return branch_id if branch_id in self.shares else COMMON

    def share_of(self, branch_id: str) -> int:
        return self.shares.get(branch_id, self.shares[COMMON])

    def limits(self, branch_id: str, *, is_stranger: bool) -> dict[str, int]:
        """Return the limits that one code must keep to, by counter, the narrowest first.

        Anybody can register any number in any county, so strangers get only half of a share.
        """
        counter = self.counter_of(branch_id)
        share = self.share_of(branch_id)
        if counter == TOTAL:
            return {TOTAL: self.total}
        kind, part = ("strangers", max(1, share // 2)) if is_stranger else ("members", share)
        return {f"{counter} {kind}": part, counter: share, TOTAL: self.total}


def is_stranger(person: Volunteer) -> bool:
    """Return whether a person without roles has an unverified number that staff did not enter."""
    typed_by = person.get("reached_by", {}).get("sms", person.get("created_by"))
    is_known = person.get("phone_proved_at") or person["grants"]
    guardian_ids = [link["guardian_id"] for link in person.get("guardian_links", ())]
    return not is_known and typed_by in (None, person["_id"], *guardian_ids)
