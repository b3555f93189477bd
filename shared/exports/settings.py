"""Carry the settings of organisations from Move out to Move in, as one JSON file per service.

The file is a list of entries. Each names its ``organisation`` as the workbooks do.
"""

import json
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass
from typing import Any

from marshmallow import Schema, ValidationError, fields

from shared.context import Context
from shared.exports.archive import ExportFile
from shared.exports.exporter import ExportScope
from shared.imports.organisations import OrganisationNames
from shared.pages import Bilingual
from shared.refusal import Invalid
from shared.replicas.records import OrganisationReplica
from shared.security.auth import Identity
from shared.storage.mongo import Document

Entry = tuple[OrganisationReplica, Document]
"""An organisation and some of its settings."""


class SettingsUnreadable(Invalid):
    zh = "无法读取该文件。请解压“数据迁出”的压缩包，选择其中的 {name}。"
    en = "This file cannot be read. Unzip the download of Move out, and choose {name}."


class EntrySchema(Schema):
    organisation = fields.String(required=True)


@dataclass(frozen=True)
class SettingsFile:
    """One service's file. ``apply`` must check all entries before it writes any."""

    name: str
    title: Bilingual
    outcome: Bilingual
    schema: type[EntrySchema]
    apply: Callable[[Sequence[Entry], Identity, Any], None]

    def write(
        self, entries: Iterable[Entry], scope: ExportScope, context: Context[Any, Any]
    ) -> list[ExportFile]:
        """Return the file, unless there is nothing to put in it."""
        nodes = context.store.replicas.within([scope.path])
        names = OrganisationNames(nodes, scope.organisation_id)
        rows = [{"organisation": names.label(node["path"]), **row} for node, row in entries]
        content = json.dumps(rows, ensure_ascii=False, indent=1).encode()
        return [ExportFile(self.name, content)] if rows else []

    def load(
        self, content: bytes, organisation_id: str, by: Identity, context: Context[Any, Any]
    ) -> None:
        """Apply a file to an organisation and those below it.

        Raises OutOfScope, SettingsUnreadable, OrganisationNotListed and the errors of ``apply``.
        """
        replicas = context.store.replicas
        path = replicas.known_organisation(organisation_id)["path"]
        by.must_reach("coordinator", path)
        try:
            rows = self.schema(many=True).load(json.loads(content))
        except (ValueError, RecursionError, ValidationError):
            raise SettingsUnreadable(field="file", name=self.name) from None
        names = OrganisationNames(replicas.within([path]), organisation_id)
        entries = [(names.find(row.pop("organisation"), "file"), row) for row in rows]
        self.apply(entries, by, context)
