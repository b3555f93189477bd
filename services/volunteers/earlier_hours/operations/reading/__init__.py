"""Turn the layouts in which offices keep hours into dated amounts.

``interpret`` decides what each table's columns mean and leaves a ``TableInterpretation`` with it.
``amounts.read_amounts`` then applies that plan to each row.
"""
