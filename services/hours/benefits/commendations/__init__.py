"""Commend several volunteers at once (通报表扬), and print certificates of honours and stars.

A *commendation* is no record of its own. It is the honours that share a ``commendation_id``, which
is derived from their title, year, giver and date. Somebody who was forgotten therefore joins the
others when she is commended with the same details.
"""
