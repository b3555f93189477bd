# Migrates database users, data, indexes and queues. The services wait for it.
apiVersion: batch/v1
kind: Job
metadata: {name: migrate}
spec:
  backoffLimit: 20
  template:
    spec:
      restartPolicy: OnFailure
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext: {runAsNonRoot: true, runAsUser: 10001, seccompProfile: {type: RuntimeDefault}}
      containers:
        - name: kindhours
          image: kindhours
          command: [python, -m, deploy.cli, migrate]
          envFrom: [{secretRef: {name: operator}}]
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
            - {name: certificates, mountPath: /certificates, readOnly: true}
      volumes:
        - {name: tmp, emptyDir: {}}
        - {name: certificates, secret: {secretName: certificates, optional: true}}
