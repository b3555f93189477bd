"""The activities service: activities, shifts, sign-ups, attendance and rosters.

docs/develop/architecture.md follows the main flow through the code. ``routes.py`` registers the
features' pages and API, ``consumers.py`` their event handlers and ``jobs.py`` their scheduled jobs.
``store/`` collects their repositories and holds the migrations.

The features are in these groups, each of which imports only those before it.

``core``:

- ``programme``: the records of activities, shifts, roles and places, on which the rest builds.
- ``publishing``: an organiser drafts, publishes, edits, repeats or cancels an activity.
- ``browsing``: a volunteer finds activities and sees her own shifts.
- ``sign_ups``: signing up, waitlists, decisions and cancellations. A sign-up also holds attendance.
- ``attendance``: check-in, check-out, joining at the door, roll call, no-shows and corrections.
- ``credited_minutes``: copies the minutes that the hours service credited onto the sign-ups.
- ``rosters``: staff search and export the lists of who signed up and who came.
- ``applicants``: the organiser's page for one activity, with its sign-ups and decisions.
- ``stand_ins``: a volunteer offers her place, and somebody else takes it.
- ``agreements``: service agreements, which those signed up must accept.
- ``messages``: an organiser writes to the people signed up.
- ``news``: news items and pictures on the home page.
- ``shared_texts``: hides protected names and personal numbers in text that leaves the office.
- ``courses``: lesson attendance, results and the qualifications that learners earn.
- ``impacts``: counts the sign-ups that a change would affect, before the user confirms it.
- ``closing``: ends and closes an activity, and stores its summary, results and photos.
- ``voiding``: voids an activity that was recorded twice or never held.
- ``replicas``: copies of other services' volunteers, organisations, teams and cases.
- ``profile_changes``: applies a volunteer's new details, suspension or merge to her sign-ups.

``on_site``:

- ``add_people``: an organiser adds a list of people to a shift.
- ``remembered_names``: remembers whom a nickname or a misspelt name in such a list means.
- ``day``: the organiser's page for a running shift, with the live list of people.
- ``start_now``: creates an activity that starts at once.
- ``kiosks``: tablets at which volunteers check in with a personal code.
- ``offline_roll_call``: roll call on a phone without a network.
- ``sign_in_sheets``: prints a paper sign-in sheet, and records the completed one.

``past``:

- ``back_entries``: submits attendance that nobody recorded on the day, for approval.
- ``outstanding``: finds the past shifts whose attendance nobody has confirmed.
- ``past_activities``: logs an activity that was held without being published.
- ``past_corrections``: corrects a past shift's times and who came, on the page that shows it.

``publicity``:

- ``posters``: an activity's poster and text, for chat groups and for printing.
- ``bulletins``: writes a bulletin (简报) from the records of one or more activities.

``staffing``:

- ``invitations``: suggests people for a shift, invites them and records their replies.
- ``calendar_feed``: a volunteer's shifts as an iCalendar feed.
- ``schedule``: shifts by day, week and month, with how many people each still needs.
- ``duties``: standing duties (值班), which an office staffs month by month.
- ``busy_days``: tells the directory on which days each volunteer has a shift or leave.

``workspace``:

- ``plan_links``: links a year's activities and duties to the work plan, many at once.
- ``annual_archives``: adds closed activities to the office's annual archive.
- ``today``: tasks and current shifts for the Today page.
- ``search``: activities in the office search.
- ``turnout``: fill rates and no-shows for the overview.
- ``office_fragments``: sections of the organisation, team and volunteer pages.
- ``tour``: the guided tour, from publishing an activity to reading the roster.
- ``work_handovers``: puts a departing cadre's successor in charge of her activities and duties.
- ``erasure``: removes an erased volunteer's name from summaries, bulletins and news.
- ``shelters``: erases the location of activities at a venue that has become a shelter.
- ``import_export``: imports activities from a spreadsheet, and exports them.
"""
