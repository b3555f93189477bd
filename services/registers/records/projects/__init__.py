"""Projects (项目) with their budgets and expenses, and the calls and applications that fund them.

A *call* (项目征集) offers funding, for which the issuing organisation and those below it compete.
Each submits an *application* (申报), which the pages call a proposal.
"""
