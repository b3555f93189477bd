"""Invite a colleague by a single-use link that carries a role in an organisation.

An invitation is *void* once its inviter or its organisation could no longer grant that role,
and stays so: every change to the tree or to a role holder first calls ``Invitations.record_void``.
"""
