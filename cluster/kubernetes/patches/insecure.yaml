# A patch for kustomization.yaml that keeps a cluster without access control, as access.enabled=false does in the chart.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: carillon
spec:
  template:
    spec:
      containers:
        - name: clusterd
          env:
            - {name: CARILLON_INSECURE, value: "true"}
            - {name: CARILLON_METRICS_TOKEN_FILE, $patch: delete}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: carillon-admin
spec:
  template:
    spec:
      containers:
        - name: admin
          env:
            - {name: ACCESS_CONTROL, value: "false"}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: carillon-worker
spec:
  template:
    spec:
      containers:
        - name: worker
          env:
            - {name: CARILLON_TOKEN, $patch: delete}
