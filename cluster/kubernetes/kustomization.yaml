# Three nodes and two workers (docs/operate/containers.md):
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
images:
  # Carillon is not published in a public registry, so set this to the image that you have pushed.
  - name: carillon
    newName: registry.example.org/carillon
    newTag: local
