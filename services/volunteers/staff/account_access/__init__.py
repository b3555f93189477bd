"""The page /me/sessions, which shows a person where her account is open and ends any of it."""
