"""The notifications service: it turns other services' events into messages and webhooks.

Each feature is a package. To follow an event, start at ``inbox.operations.notify_volunteers``.

Messages to people:

- ``messages``: the Chinese and English wording of each notification, and the stored messages.
- ``inbox``: notifying a volunteer, and her inbox and notification settings.

Delivery outside the site:

- ``channels``: the settings and sending queues of email, SMS, WeCom and WeChat.
- ``branch_groups``: a branch's own WeCom group for its announcements.
- ``webhooks``: sending an organisation's events to another system's URL.

The ``store`` package gives the features their database access. ``wsgi`` serves the ``routes``, and
``worker`` runs the event ``consumers`` and the periodic ``jobs``.
"""
