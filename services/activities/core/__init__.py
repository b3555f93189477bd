"""The main flow: publish an activity, sign up, check in and out, read the roster and close."""
