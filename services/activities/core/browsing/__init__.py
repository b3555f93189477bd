"""The pages on which a volunteer finds activities and follows her own sign-ups.

The home page, the search, the monthly calendar and an activity's details are public. *My shifts*
(我的报名) lists her upcoming and past sign-ups, with their attendance.
"""
