# Three nodes, two workers and the admin pod (docs/operate/kubernetes.md):
#
#   kubectl apply --kustomize cluster/kubernetes
#   cluster/kubernetes/certificates pki | kubectl apply --server-side --filename -
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: carillon
resources:
  - namespace.yaml
  - services.yaml
  - nodes.yaml
  - disruption-budget.yaml
  - network-policy.yaml
  - workers.yaml
  - admin.yaml
  # Add one of these only while you need it. Each has a Job that waits until you scale the nodes to 0.
  # - recovery/restore.yaml
  # - recovery/recover.yaml
# This turns access control off, so that anybody who can connect can run commands.
# patches: [{path: patches/insecure.yaml}]
images:
  # Carillon is not published in a public registry, so set this to the image that you have pushed.
  # Give each build a new tag, because Kubernetes updates the pods only when the image's name changes.
  - name: carillon
    newName: registry.example.org/carillon
    newTag: local
