"""Correct past shifts where staff see them: their times, one person's times, and who came.

A correction is a batch of ``back_entries`` whose lines name the attendance that they correct. The
hours service decides it like any batch, and nothing changes until then. A correction that lengthens
a shift at which nobody is recorded yet is a batch without lines; see ``saving.needs_approval``.
"""
