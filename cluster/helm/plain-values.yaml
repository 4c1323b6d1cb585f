# The values from which tools/generate renders the plain manifests in cluster/kubernetes. Applying them over
# an earlier release's manifests must keep working, so they leave off whatever needs a decision or new rights.
image:
  repository: carillon
  tag: untagged  # tools/generate removes the tag, which kustomization.yaml sets.
nodes:
  antiAffinity: required
tls:
  source: secret
access:
  enabled: false
admin:
  enabled: false
pods:
  enabled: false
