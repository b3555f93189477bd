"""Transfers of service records between organisations, and mergers of organisations.

*Custody* is the right to certify a volunteer's recorded hours. A *merger* passes it from an
organisation that has merged or dissolved to its *successor*. With ``hands_over``, the successor
also receives the people, activities and figures. Routes and stored records call a merger a
succession.
"""
