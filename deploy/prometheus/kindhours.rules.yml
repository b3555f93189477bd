# Alert rules for the health checks of kindhours watch and for requests; see docs/operate/health.md.
groups:
  - name: kindhours
    rules:
      - alert: KindhoursErrors
        expr: >-
          sum(rate(kindhours_request_seconds_count{status=~"5.."}[5m]))
          > 0.01 * sum(rate(kindhours_request_seconds_count[5m]))
        for: 5m
        labels: {severity: page}
        annotations:
          summary: More than 1% of requests are failing.
      - alert: KindhoursSlow
        expr: >-
          histogram_quantile(0.95, sum by (le) (rate(kindhours_request_seconds_bucket[5m]))) > 1
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: The 95th percentile of request latency is above one second.
      - alert: KindhoursUnhealthy
        expr: max by (check) (kindhours_health_fault) == 1
        for: 2m
        labels: {severity: page}
        annotations:
          summary: "The check {{ $labels.check }} is failing. Run kindhours doctor."
          runbook: docs/operate/health.md
      - alert: KindhoursWarning
        expr: max by (check) (kindhours_health_warning) == 1
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "The check {{ $labels.check }} warns. Run kindhours doctor."
          runbook: docs/operate/health.md
      - alert: KindhoursNotWatched
        expr: absent(kindhours_health_fault)
        for: 5m
        labels: {severity: page}
        annotations:
          summary: kindhours watch is not running, or is not being scraped.
          runbook: docs/operate/health.md
      # These name the handler, and work without kindhours watch. Released alert routes use them.
      - alert: KindhoursConsumerStopped
        expr: max by (handler) (kindhours_consumer_stopped) == 1
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.handler }} has stopped consuming: too many events were unreadable."
          runbook: docs/operate/daily.md#dead-letters
      - alert: KindhoursBatchHeld
        expr: max by (handler) (kindhours_batch_holds) >= 9
        for: 2m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.handler }} is blocked: its database is rejecting writes."
      - alert: KindhoursAlertsLate
        expr: max(kindhours_event_delay_seconds{handler="notifications.queue_alerts"}) > 30
        labels: {severity: page}
        annotations:
          summary: Danger alerts take over 30 seconds to reach their handler. Phone the staff on duty.
          runbook: docs/operate/health.md#the-delay-of-events
      - alert: KindhoursEventsLate
        expr: max by (handler) (kindhours_event_delay_seconds) > 60
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.handler }} processes its events over a minute after they were stored."
          runbook: docs/operate/health.md#the-delay-of-events
      - alert: KindhoursDeadLetters
        expr: sum by (handler) (increase(kindhours_events_settled_total{outcome="poison"}[15m])) > 0
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.handler }} has new dead letters."
          runbook: docs/operate/daily.md#dead-letters
