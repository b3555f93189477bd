"""Sign in and out, and manage passwords and second factors."""
