apiVersion: apps/v1
kind: Deployment
metadata: {name: both}
spec:
  template:
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext: {runAsNonRoot: true, runAsUser: 10001, seccompProfile: {type: RuntimeDefault}}
      containers:
        - name: kindhours
          image: "${KUBERNETES_IMAGE}"
          envFrom: [{secretRef: {name: settings}}]
          resources: {requests: {cpu: 250m, memory: 256Mi}}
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
