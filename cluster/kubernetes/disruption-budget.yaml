# Generated from cluster/helm/carillon by tools/generate. Edit only your own copy.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: carillon
  labels:
    app.kubernetes.io/name: carillon
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: carillon
      app.kubernetes.io/component: node
