"""Storage for certificates, signatories, signing keys and rate limits."""

from services.hours.store.certificates.attempts import Attempts
from services.hours.store.certificates.credits import Credits
from services.hours.store.certificates.issued import IssuedCertificates
from services.hours.store.certificates.issuers import Issuers
from services.hours.store.certificates.names import Names
from shared.storage.mongo import Db


class Certificates:
    """The repositories used for certificates."""

    def __init__(self, database: Db) -> None:
        self.issued = IssuedCertificates(database)
        self.credits = Credits(database)
        self.issuers = Issuers(database)
        self.attempts = Attempts(database)
        self.names = Names(database)
