"""List, confirm and end the holds on confidential records after a reorganisation.

A *hold* keeps an organisation's families and help requests with their readers after it was moved,
merged or closed. It ends when a second person confirms it, or after the waiting period.
organisations/domain/holds.py places the holds, and the registers service applies them.
"""
