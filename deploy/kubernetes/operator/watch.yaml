# Checks health, messages the administrators and makes the nightly backup. A second copy would do
# all of that twice, so the old pod stops before a new one starts.
apiVersion: apps/v1
kind: Deployment
metadata: {name: watch}
spec:
  replicas: 1
  strategy: {type: Recreate}
  selector: {matchLabels: {part: watch}}
  template:
    metadata: {labels: {part: watch}}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: kindhours
          image: "${KUBERNETES_IMAGE}"
          command: [python, -m, deploy.cli, watch]
          envFrom: [{secretRef: {name: operator}}]
          env:
            - {name: BACKUP_FOLDER, value: /var/backups/kindhours}
            - {name: METRICS_HOST, value: 0.0.0.0}
            - {name: METRICS_PORT, value: "9100"}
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
          resources: {requests: {cpu: 100m, memory: 256Mi}}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
            - {name: certificates, mountPath: /certificates, readOnly: true}
            - {name: backups, mountPath: /var/backups/kindhours}
      volumes:
        - {name: tmp, emptyDir: {}}
        - {name: certificates, secret: {secretName: certificates, optional: true}}
        - {name: backups, persistentVolumeClaim: {claimName: backups}}
