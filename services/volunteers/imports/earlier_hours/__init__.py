"""Import hours that volunteers served before Kindhours, subject to approval.

A *group* is one volunteer's rows in one import. Some files come from a *time bank*, where
volunteers deposit hours and spend them on rewards. One person's figures there are an *account*, and
its balance is *carried over* into her wallet of time credits. For example, 10 hours served and 3
spent give 10 hours of service and 7 in the wallet.
"""
