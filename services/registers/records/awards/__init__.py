"""Awards (评选表彰): rounds, nominations, public notice, objections and certificates.

A *round* is one selection of winners for a title at a level, such as a county's 三八红旗手. It is
stored as an ``award``, and its *host* is the organisation that runs it. In a county's round, a
villager's nomination is reviewed by her village and then her town. The county vets it, publishes a
notice (公示) with her consent, and makes the award once the notice has ended.

A *service summary* has a nominee's hours, star and training, as the hours service reports them.
``store.py`` lists the keys that a nomination stores besides its form's fields.
"""
