"""Remember whom an office means by a misspelt name or a nickname, so that it is asked only once.

A *written name* is the text by which a line of a list names someone, such as 黄晓燕 or AAA建材.
The *office* is the organisation that hosts the activity.
"""
