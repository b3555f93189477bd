"""End again, in restored data, the access that was ended after the backup was made.

A restore compares each person with her record in a later backup, if there is one. What she lost
meanwhile is a *later ending*: a password, a phone number, a role, a team's leadership, a guardian
or the account itself. The restore stores the endings before any service starts, and a job carries
them out, because only the service has the keys and publishes the events.
"""
