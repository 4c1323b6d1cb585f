# The values from which tools/generate renders the plain manifests in cluster/kubernetes. Applying them over
# an earlier release's manifests must keep working, so the certificates stay in the operator's own Secret.
image:
  repository: carillon
  tag: untagged  # tools/generate removes the tag, which kustomization.yaml sets.
nodes:
  antiAffinity: required
tls:
  source: secret
pods:
  enabled: false
