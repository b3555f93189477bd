"""Channel settings, from the environment or the ``sending`` collection. Secrets are encrypted.

_id              "email" | "sms" | "group" | "wechat"; "live" has only an outbox;
                 "group/<organisation id>" for a branch's group, which publishes no event
account          for WeChat, as in its event; kept while off, so volunteers' links stay valid
said             non-secret values, named as in settings.py; absent when the channel is off
cipher, version  the encrypted secrets and the version of their key
revision         counts the changes; a write fails if it is no longer the one that was read
commands         the ids of the last eight commands, by which a retried request is recognised
outbox           the events that have yet to be published

``CHANNELS`` lists the site's four channels, without the branches' groups. A ``before`` parameter is
the record as ``get_record`` returned it.
"""

import json
from collections.abc import Mapping
from datetime import datetime
from typing import Any, NamedTuple

from cryptography.exceptions import InvalidTag
from pymongo.client_session import ClientSession
from pymongo.collection import Collection
from pymongo.errors import DuplicateKeyError

from services.notifications.channels.domain.channels import (
    CHANNELS,
    EMAIL,
    GROUP,
    SMS,
    WECHAT,
    Channel,
)
from services.notifications.channels.domain.configuration import Secrets
from services.notifications.settings import (
    ChannelConfig,
    Group,
    Mail,
    NotificationSettings,
    Sms,
    WeChat,
)
from shared.contracts.envelope import format_instant
from shared.contracts.notifications import LiveConfirmed, SendingChanged
from shared.refusal import Changed
from shared.security.keyring import KeyMissing, KeyRing
from shared.security.wechat_tickets import public_key_of
from shared.settings import Keys
from shared.storage.mongo import Db, Document
from shared.storage.outbox import outbox_entry, outbox_index
from shared.storage.repeats import push_command_id

COLLECTION = "sending"
INDEXES = [outbox_index()]


class ChangeStamp(NamedTuple):
    """The author and time of a change."""

    by: str
    at: datetime


def is_wechat_set_up(database: Db) -> bool:
    return bool(database[COLLECTION].find_one({"_id": WECHAT.name, "said": {"$exists": True}}))


class ChannelSettings:
    """The settings of all channels. The environment takes precedence over the database."""

    def __init__(self, database: Db, settings: NotificationSettings) -> None:
        self._rows = database[COLLECTION]
        self._vault = Vault(settings.keys)
        self._settings = settings
        self._env_configs: dict[Channel, ChannelConfig | None] = {
            EMAIL: settings.mail,
            SMS: settings.sms,
            GROUP: settings.group,
            WECHAT: None,
        }

    def from_environment(self, channel: Channel) -> ChannelConfig | None:
        """Return the channel's settings from the environment, if any."""
        return self._env_configs.get(channel)

    def get_record(self, channel: Channel) -> Document:
        """Return the channel's stored record, or an empty one at revision 0."""
        return self._rows.find_one({"_id": channel.key}) or {"_id": channel.key, "revision": 0}

    def channels(self) -> set[Channel]:
        """Return the configured channels."""
        configured = {
            row["_id"] for row in self._rows.find({"said": {"$exists": True}}, {"_id": 1})
        }
        return {
            channel
            for channel in CHANNELS
            if self._env_configs[channel] or channel.name in configured
        }

    def list_branch_groups(self) -> set[str]:
        """Return the keys of the groups that branches have set up."""
        query = {"_id": {"$regex": f"^{GROUP.name}/"}, "said": {"$exists": True}}
        return set(self._rows.distinct("_id", query))

    def get_config(self, channel: Channel) -> ChannelConfig | None:
        """Return a text channel's effective settings, or None if it is off. Raises KeyMissing."""
        if env_config := self.from_environment(channel):
            return env_config
        record = self.get_record(channel)
        if "said" not in record:
            return None
        values: dict[str, Any] = {**record["said"], **self.secrets(record)}
        if channel is EMAIL:
            return Mail(**values, timeout_seconds=self._settings.mail_seconds)
        if channel is SMS:
            return Sms(**values, address=self._settings.sms_address)
        return Group(**values, address=self._settings.group_address)

    def get_wechat(self) -> WeChat | None:
        """Return the service account, or None if WeChat is off. Raises KeyMissing."""
        record = self.get_record(WECHAT)
        if "said" not in record:
            return None
        return WeChat(
            id=record["account"]["id"],
            app_id=record["account"]["app_id"],
            templates=record["said"],
            address=self._settings.wechat_address,
            timeout_seconds=self._settings.wechat_seconds,
            **self.secrets(record),
        )

    def secrets(self, record: Document) -> Secrets:
        """Decrypt a record's secrets; empty if the channel is off. Raises KeyMissing."""
        return self._vault.decrypt(record, record["_id"]) if "said" in record else {}

    def save(
        self, before: Document, config: Document, secrets: Secrets, stamp: ChangeStamp
    ) -> None:
        """Save settings and secrets. Raises KeyMissing, or Changed on a concurrent edit."""
        encrypted = self._vault.encrypt(secrets, before["_id"])
        # Email can always carry password reset codes. SMS needs an approved template for them.
        codes = before["_id"] == EMAIL.name or bool(config.get("code_template"))
        values = {"said": config, **encrypted}
        if before["_id"] == WECHAT.name:
            values["account"] = _wechat_account(before, config["app_id"], secrets["ticket_key"])
        self._write(before, {"$set": values}, codes, stamp)

    def disable(self, before: Document, stamp: ChangeStamp) -> None:
        """Turn the channel off and delete its secrets. Raises Changed."""
        removed = dict.fromkeys(("said", "cipher", "version"), "")
        self._write(before, {"$set": {}, "$unset": removed}, codes=False, stamp=stamp)

    def publish_live(self, restore_id: str, by: str, at: datetime, session: ClientSession) -> None:
        """Store the event that confirms a restored backup as the live installation."""
        data = {"restore_id": restore_id, "by": by, "at": format_instant(at)}
        change = {"$push": {"outbox": outbox_entry(LiveConfirmed, restore_id, data, at=at)}}
        self._rows.update_one({"_id": "live"}, change, upsert=True, session=session)

    def renew(self) -> int:
        """Re-encrypt records that use an older key and return their count. Raises KeyMissing."""
        return self._vault.renew(self._rows)

    def _write(self, before: Document, change: Document, codes: bool, stamp: ChangeStamp) -> None:
        """Apply a change and store its event. ``codes`` says whether reset codes can be sent."""
        name = before["_id"]
        revision = before["revision"] + 1
        data = {"channel": name, "codes": codes, "by": stamp.by, "revision": revision}
        if name == WECHAT.name:
            data["account"] = change["$set"].get("account")
        change["$set"]["revision"] = revision
        is_published = any(name == channel.key for channel in CHANNELS)
        events = [outbox_entry(SendingChanged, name, data, at=stamp.at)] if is_published else []
        change["$push"] = {"outbox": {"$each": events}, **push_command_id()}
        unchanged = {"_id": before["_id"], "revision": before["revision"]}
        try:
            self._rows.update_one(unchanged, change, upsert=True)
        except DuplicateKeyError:  # the revision differed, so the upsert tried to insert
            raise Changed from None


def _wechat_account(before: Document, app_id: str, ticket_key: str) -> Document:
    """Describe the service account, with a new id whenever the app ID changes.

    Volunteers' WeChat links are valid for one account id. Changing from app A to B and back to A
    therefore does not revive the old links.

    The volunteers service uses ``public_key`` to verify our signed statements of who a WeChat user
    is.
    """
    previous = before.get("account", {})
    is_same = previous.get("app_id") == app_id
    account_id = previous["id"] if is_same else f"{app_id}/{before['revision'] + 1}"
    return {"id": account_id, "app_id": app_id, "public_key": public_key_of(ticket_key)}


class Vault:
    """Encrypts and decrypts the secrets of a channel or a webhook endpoint."""

    def __init__(self, keys: Keys) -> None:
        self._ring = KeyRing("SENDING_KEYS", keys)

    @property
    def version(self) -> int:
        """Return the current key's version. Raises KeyMissing."""
        return self._ring.version

    def encrypt(self, secrets: Secrets, name: str) -> dict[str, Any]:
        """Encrypt secrets into the ``cipher`` and ``version`` fields of the record ``name``."""
        cipher = self._ring.encrypt(json.dumps(secrets).encode(), _label(name, self.version))
        return {"cipher": cipher, "version": self.version}

    def decrypt(self, record: Mapping[str, Any], name: str) -> Secrets:
        """Decrypt a record's secrets. Raises KeyMissing."""
        version = record["version"]
        try:
            text = self._ring.decrypt(record["cipher"], version, _label(name, version))
        except InvalidTag:
            raise KeyMissing(f"SENDING_KEYS has a different key for version {version}") from None
        secrets: Secrets = json.loads(text)
        return secrets

    def renew(self, rows: Collection[Document]) -> int:
        """Re-encrypt the records that use an older key and return their count."""
        count = 0
        for row in rows.find({"version": {"$exists": True}}):
            if row["version"] != self.version:
                encrypted = self.encrypt(self.decrypt(row, row["_id"]), row["_id"])
                unchanged = {"_id": row["_id"], "cipher": row["cipher"]}
                count += rows.update_one(unchanged, {"$set": encrypted}).modified_count
        return count


def _label(name: str, version: int) -> str:
    """Bind a ciphertext to its record. Changing this text makes stored secrets unreadable."""
    return f"sending/{name}/{version}"
