"""Awards (评选表彰): rounds, nominations, public notice, objections and certificates.

A *round* is one selection of winners for an honour. Its *host* is the organisation that runs it.
"""
