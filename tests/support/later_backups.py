"""Write one service's database as a backup file, for a restore to compare with."""

import bson

from deploy.backup import contents
from deploy.backup.encryption import EncryptingWriter
from deploy.keys import secret_store
from deploy.local.keys import new_key
from tests.support.databases import filled_collections

SECRETS = {"BACKUP_KEYS": f"1:{new_key()}"}


def write_backup(database, at, path, secrets=SECRETS, service="volunteers"):
    with path.open("wb") as file:
        writer = EncryptingWriter(file, secret_store.get_keys("BACKUP_KEYS", secrets))
        writer.write(contents.encode_manifest(contents.Manifest(at, [], 0, {})))
        count = 0
        for name in sorted(filled_collections(database)):
            rows = [bson.encode(row) for row in database[name].find()]
            batch = contents.DocumentBatch(f"kindhours_{service}.{name}", b"".join(rows))
            writer.write(contents.encode_batch(batch))
            count += len(rows)
        writer.write(contents.encode_trailer(count), last=True)
