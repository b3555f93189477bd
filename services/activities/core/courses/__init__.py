"""Courses: lesson attendance, results and the qualifications that learners earn.

A *course* is an activity with a training role, whose shifts are *lessons*.
"""
