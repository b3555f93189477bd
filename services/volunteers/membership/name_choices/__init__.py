"""A volunteer's choice to have her name left off everything that is shared.

The choice is stored on her record, and her events carry it. She or a coordinator makes and ends it
here. A duty's sheet, in the activities service, sends its choices here too.
"""
