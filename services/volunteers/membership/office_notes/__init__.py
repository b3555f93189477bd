"""The office's note on a volunteer, such as 周末有空, typed or taken from the remarks of a list.

A note may say 家暴 or name an illness, so only coordinators read it. It is in no event, and never
reaches the volunteer's own account, which a relative may hold.
"""
