# The volume for the backups. kustomization.yaml leaves it out, so that `kubectl delete -k` keeps it.
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: backups}
spec:
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: 50Gi}}
