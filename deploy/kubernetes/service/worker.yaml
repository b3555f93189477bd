apiVersion: apps/v1
kind: Deployment
metadata: {name: worker}
spec:
  replicas: 2
  selector: {matchLabels: {part: worker}}
  template:
    metadata: {labels: {part: worker}}
    spec:
      terminationGracePeriodSeconds: 30
      containers:
        - name: kindhours
          command: [python, -m, "services.$(SERVICE).worker"]
          ports: [{name: metrics, containerPort: 9100}]
          # Allow ten minutes to start: many Python processes that load at once on a node are slow.
          startupProbe:
            httpGet: {path: /metrics, port: metrics}
            periodSeconds: 5
            failureThreshold: 120
            timeoutSeconds: 5
          livenessProbe:
            httpGet: {path: /metrics, port: metrics}
            timeoutSeconds: 5
