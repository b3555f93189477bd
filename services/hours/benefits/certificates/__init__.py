"""Certificates of volunteer service (志愿服务记录证明): issue, download, verify and revoke.

Under Ministry of Civil Affairs order 67 (articles 5, 7 and 14 to 17) and 民发〔2015〕149号, the
organisation that recorded the service certifies it free of charge, stating the number, issuer,
responsible person, handler, contact and date.

A *service* is one shift that the volunteer attended. The *issuer* is the certifying organisation.
A *draft* is a certificate without its number and signature, as a preview shows it. The *front* is
the first page, and the *annex* lists the services. An ID number is printed on one download only.
"""
