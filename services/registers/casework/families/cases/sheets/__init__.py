"""The spreadsheets of families: how offices lay out households, and the export that reads back.

Each row has its *own person*, and may describe *relatives* in further columns, such as 父亲电话
(father's phone).
"""
