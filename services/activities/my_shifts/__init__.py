"""A volunteer's own shifts (我的活动): upcoming and past sign-ups, with their attendance."""
