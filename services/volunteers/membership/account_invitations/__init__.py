"""Invite a listed woman to set a password on her own record, which keeps her number and hours.

An *invitation* is a coordinator's sign-in code in two parts, for someone who is not at the office:
a link that travels by WeChat, and a *PIN* that the coordinator tells her by voice. Neither works
alone, so a forwarded message opens nothing. As after a sign-in code, the account is provisional.

A record holds only its latest invitation. The access log has them all.
"""
