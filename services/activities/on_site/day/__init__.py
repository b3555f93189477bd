"""One page for a shift's day: the live list, "everyone is here" and the box that adds people.

A *pasted list* is a WeChat 接龙 or any other text that names people. The *copy* is the roster that
the page stores on the device, so that it goes on working offline.

A *pair* is an account and a profile on the office's list that may belong to the same person. The
volunteers service finds the pairs and records the answer. This feature decides who may give it.
"""
