"""Addresses of the back-entry pages, which the activities and hours services link between."""

RECORD_URL = "/organise/held"
"""The activities service's form for a past activity, or with ``?shift_id=`` for a past shift."""
TRAINING_URL = f"{RECORD_URL}?training=on"
"""The same form, set to record a training session."""
RECORDED_URL = "/office/schedule/attendance?shift_id={shift_id}"
"""Leads to the month of a duty's or series' shift, and otherwise to the form for that shift."""
CORRECTION_URL = "/organise/{activity_id}#correction"
"""The form that corrects a past activity's times and attendance."""
ARCHIVE_URL = "/organise/{activity_id}/archive"
"""The activity's photos, which may be the proof of its hours."""
CONSEQUENCES_PATH = "/hours/parts/correction-consequences"
"""The hours service's fragment about the certificates and hand-overs of some attendances."""
MAX_CONSEQUENCE_IDS = 60  # as many as fit into the path of an nginx include
LIST_URL = "/office/back-entries"
BATCHES_URL = f"{LIST_URL}/batches"
PHOTOS_URL = f"{LIST_URL}/photos"
MAX_SHEET_PHOTOS = 12
