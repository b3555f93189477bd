"""Projects (项目) with their budgets and expenses, and the calls and applications that fund them.

A *call* (项目征集) invites proposals, whose applicants compete for grants.
"""
