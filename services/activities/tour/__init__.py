"""The guided tour: a new user publishes an activity, signs up, and checks in and out."""
