"""Read and edit a volunteer's background; see shared/contracts/volunteer_background.py.

A workplace says where to find her, so her own account shows it only after a sign-in with the
password, and not to whoever holds her phone.
"""
