"""A government cloud: a gateway with a default nginx for the way in and tinyproxy for the way out.

The SMS mock and SeaweedFS stand for the internet. They listen on the gateway's loopback, under
names that only it knows, with certificates from the office's own authority.
"""

from tests.installation.conftest import DOMAIN, GATEWAY, SERVER, SPARE
from tests.installation.hosts import Host, run
from tests.integration.backup import seaweed
from tests.integration.notifications.vendors import vendors
from tests.support.proxies import ForwardProxy, reverse_proxy, tls_site

_NAMES = {DOMAIN: SERVER, "sms.test": "127.0.0.2", "storage.test": "127.0.0.3"}
_FOR_STORAGE = "proxy_set_header Host $http_host; client_max_body_size 0;"


class Cloud:
    """The gateway, which takes over the address of ``old_server`` and forwards to SPARE.

    ``shell`` has the variables of an operator's shell there.
    """

    settings = f"""
SMS_ADDRESS=sms.test
SMS_APP_ID=1400006666
SMS_SECRET_ID=our-id
SMS_SECRET_KEY=our-secret
SMS_SIGN=海宁妇联
SMS_TEMPLATE=1110
SMS_DAILY_LIMIT=10
BACKUP_S3_ENDPOINT=https://storage.test
BACKUP_S3_ADDRESSING=path
BACKUP_S3_REGION={seaweed.REGION}
BACKUP_S3_BUCKET={seaweed.BUCKET}
BACKUP_S3_ACCESS_KEY={seaweed.ACCESS_KEY}
BACKUP_S3_SECRET_KEY={seaweed.SECRET_KEY}
"""

    def __init__(self, lab, old_server):
        folder, start = lab.folder / "cloud", lab.cleanup.enter_context
        (folder / "storage").mkdir(parents=True)
        host = self._host = Host(lab.cleanup).join(lab.switch, GATEWAY)
        host.take_address(old_server, SERVER)
        (folder / "hosts").write_text("".join(f"{_NAMES[name]} {name}\n" for name in _NAMES))
        run(*host.enter, "mount", "--bind", folder / "hosts", "/etc/hosts")

        def site(name, *upstream):
            return tls_site(f"{_NAMES[name]}:443", lab.office_authority.certify(name), *upstream)

        seaweed.install()  # the closed network cannot download it
        with host.network():
            self.sms = start(vendors())
            port, self._storage = start(seaweed.run_seaweed(folder / "storage"))
            sites = (
                site(DOMAIN, f"http://{SPARE}:8080"),
                site("sms.test", self.sms.address),
                site("storage.test", f"http://127.0.0.1:{port}", _FOR_STORAGE),
            )
            start(reverse_proxy(folder / "nginx", *sites))
            self.way_out = start(ForwardProxy(folder, _NAMES, SERVER, host.enter))
        url = self.way_out.url
        self.shell = f"https_proxy={url} http_proxy={url} SSL_CERT_FILE=/media/office.pem"

    def backups(self):
        with self._host.network():
            objects = self._storage.list_objects(seaweed.BUCKET, recursive=True)
            return [item.object_name for item in objects if item.object_name.endswith(".kindhours")]
