apiVersion: apps/v1
kind: Deployment
metadata: {name: nginx}
spec:
  replicas: 2
  selector: {matchLabels: {part: nginx}}
  template:
    metadata: {labels: {part: nginx}}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext: {runAsNonRoot: true, runAsUser: 101, seccompProfile: {type: RuntimeDefault}}
      containers:
        - name: nginx
          image: nginxinc/nginx-unprivileged:1.30
          ports: [{name: http, containerPort: 8080}]
          readinessProbe: {httpGet: {path: /healthz, port: http}}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
            - {name: nginx, mountPath: /etc/nginx/conf.d, readOnly: true}
            - {name: main, mountPath: /etc/nginx/nginx.conf, subPath: nginx.conf, readOnly: true}
      volumes:
        - {name: main, configMap: {name: nginx-main}}
        - {name: tmp, emptyDir: {}}
        - {name: nginx, configMap: {name: nginx}}
---
apiVersion: v1
kind: Service
metadata: {name: kindhours}
spec:
  selector: {part: nginx}
  ports: [{name: http, port: 80, targetPort: http}]
