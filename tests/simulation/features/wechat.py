"""Volunteers link WeChat, unlink it and sign in with it.

WeChat's part needs a browser, so these actions call the operations that follow it.
Private: a WeChat user opens only active profiles that she linked and has not unlinked.
"""

from services.volunteers.core.accounts.operations.limited_sessions import Proof, find_profiles
from services.volunteers.core.accounts.operations.wechat import link_wechat
from shared.refusal import Refusal
from tests.simulation.feature import Feature, NotApplicable
from tests.simulation.features.picking import pick_subject
from tests.simulation.violations import Violation

feature = Feature()

_USERS = ("wechat-user-a", "wechat-user-b", "wechat-user-c")


class _Linked(dict):
    """The WeChat user whom each profile linked last, by its id."""


@feature.action(weight=2)
def link_wechat_user(county, turn):
    person, user = pick_subject(county, turn), turn.pick("user", _USERS)
    turn.say(f"{person} links {user}")
    # Without templates, nothing is ever queued for WeChat.
    settings = {"app_id": "wx" + "0" * 16, "secret": "simulated"}
    if not county.system.contexts["volunteers"].store.channels.wechat_account():
        county.call(county.administrator, "PUT messages/wechat", **settings)
        county.bus.settle()
    county.expire_tokens()
    actor = county.identity(person)
    if actor is None or actor.provisional:
        raise NotApplicable
    try:
        link_wechat(user, actor=actor, context=county.system.contexts["volunteers"])
    except Refusal:
        return
    county.notes(_Linked)[person.id] = user


@feature.action()
def unlink_wechat_user(county, turn):
    person = pick_subject(county, turn)
    turn.say(f"{person} unlinks WeChat")
    county.call(person, "DELETE sessions/wechat")
    county.notes(_Linked).pop(person.id, None)


@feature.check
def wechat_opens_only_own_profiles(county):
    context = county.system.contexts["volunteers"]
    for user in _USERS:
        for profile in find_profiles(Proof("wechat", user), context):
            is_gone = profile.get("merged_into") or profile.get("closed")
            if is_gone or county.notes(_Linked).get(profile["_id"]) != user:
                yield Violation("Private", "WeChat opens a profile that is closed or not its own")
