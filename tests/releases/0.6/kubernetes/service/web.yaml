apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {part: web}}
  template:
    metadata: {labels: {part: web}}
    spec:
      containers:
        - name: kindhours
          command: [gunicorn, -c, deploy/gunicorn.conf.py, "services.$(SERVICE).wsgi:app"]
          ports: [{name: http, containerPort: 8000}]
          readinessProbe:
            exec:
              command:
                - python
                - -c
                - "import os, urllib.request as u; u.urlopen('http://127.0.0.1:8000/' + os.environ['SERVICE'] + '/healthz', timeout=3)"
            initialDelaySeconds: 5
            timeoutSeconds: 5
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec:
  selector: {part: web}
  ports: [{name: http, port: 8000}]
