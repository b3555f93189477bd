"""Judge whether two templates report to the same receiver, who must get each service once."""

from collections.abc import Collection
from typing import NamedTuple

from shared.storage.names import normalise_name


class Reporter(NamedTuple):
    """A template's name, and the names of all templates of its organisation."""

    name: str
    names_in_office: Collection[str]


def may_share_receiver(own: Reporter, other: Reporter, *, has_host_left: bool) -> bool:
    """Return True for equal names, and also where a village has left the other organisation.

    The next town may spell the receiver differently. Its name is certain to mean another receiver
    only if one of the two offices has a template of either name.

    >>> old, new = Reporter("志愿汇", ["志愿汇"]), Reporter("志愿汇平台", ["志愿汇平台"])
    >>> may_share_receiver(new, old, has_host_left=True)
    True
    >>> may_share_receiver(Reporter("县妇联", ["县妇联", "志愿汇"]), old, has_host_left=True)
    False
    """
    if normalise_name(own.name) == normalise_name(other.name):
        return True
    return has_host_left and not (_has_namesake(own, other) or _has_namesake(other, own))


def _has_namesake(first: Reporter, second: Reporter) -> bool:
    return normalise_name(first.name) in map(normalise_name, second.names_in_office)
