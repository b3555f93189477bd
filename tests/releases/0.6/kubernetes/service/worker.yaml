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
          livenessProbe:
            httpGet: {path: /metrics, port: metrics}
            initialDelaySeconds: 20
            timeoutSeconds: 5
