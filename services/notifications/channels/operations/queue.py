"""Queue danger alerts, password reset codes and group messages.

``by`` means the channel (email or SMS): the parameter lists those configured, and the event field
names the one to use.
"""

from collections.abc import Collection, Sequence
from dataclasses import replace
from functools import partial

from services.notifications.channels.domain.channels import (
    ALERT_KINDS,
    EMAIL,
    GROUP,
    SMS,
    Channel,
    group_of,
)
from services.notifications.channels.domain.deliveries import apply_event, due_by_sms, is_open
from services.notifications.channels.store.alerts import AlertsChange
from services.notifications.context import Context
from services.notifications.messages.domain.builders import (
    build_code_message,
    build_group_message,
    build_message,
)
from services.notifications.store import Store
from shared.contracts.envelope import Event
from shared.replicas.branches import branch_id_of


def is_alert(event: Event) -> bool:
    return event["type"].split(".", 1)[1] in ALERT_KINDS


def queue_alerts(events: Sequence[Event], *, context: Context, by: Collection[Channel]) -> None:
    """Apply events that raise, repeat or end alerts. ``by`` holds the configured channels."""
    people = context.store.people.look_up(event["data"]["volunteer_id"] for event in events)
    closed = {key for key, (person, _) in people.items() if person and person.closed}
    for event in events:
        if (volunteer_id := event["data"]["volunteer_id"]) not in closed:
            context.store.alerts.update(volunteer_id, partial(_apply, event, context, by))
            if is_alert(event):
                context.store.inbox.put([build_message(event, context.zone)])


def _apply(event: Event, context: Context, by: Collection[Channel], change: AlertsChange) -> None:
    """Leave at most one email per open alert, and one SMS for all of them."""
    if (alert := apply_event(change.alerts, event)) is None:
        return
    queues = context.store.queues
    now = context.clock()
    session = change.session
    queues[EMAIL.name].cancel_alerts(change.volunteer_id, now, session, alert["number"])
    # Cancel the waiting SMS if a new one replaces it below, or if no open alert needs it.
    if is_open(alert) or not due_by_sms(change.alerts, alert["at"]):
        queues[SMS.name].cancel_alerts(change.volunteer_id, now, session)
    if not is_open(alert):
        return
    message = build_message(event, context.zone)
    for channel in (SMS, EMAIL):
        if channel in by:
            queues[channel.name].add_alert(message, alert["number"], session)
        else:
            change.record_outcome(alert, channel.name, "off", now)


def send_code(events: Sequence[Event], *, store: Store, by: Collection[Channel]) -> None:
    """Queue one delivery per event, ignoring duplicates. The delivery expires with its code."""
    for channel in by:
        messages = [
            build_code_message(event) for event in events if event["data"]["by"] == channel.name
        ]
        store.queues[channel.name].add(messages)


def tell_group(events: Sequence[Event], *, context: Context, by: Collection[Channel]) -> None:
    """Queue each event once, for the group of the host's branch or else the site's.

    The messages name no people.
    """
    own_groups = context.store.sending.list_branch_groups()
    messages = []
    for event in events:
        key = group_of(branch_id_of(event["data"]["organisation_path"])).key
        if key in own_groups:
            to = key
        elif GROUP in by:
            to = GROUP.key
        else:
            continue
        if message := build_group_message(event, context.zone, context.url):
            messages.append(replace(message, to=to))
    context.store.queues[GROUP.name].add(messages)
