"""The hours service: volunteer hours, time credits, certificates and rewards.

*Order 67* is China's regulation on volunteer service records and certificates. The ``ledger``
package defines the terms that most features use: time claim, journal, block and volume.
"""
