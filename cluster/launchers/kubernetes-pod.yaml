# The pod template for a worker that has no /etc/carillon/pod-templates/default.yaml. It meets the Pod Security
# Standard `restricted`. The launcher adds the name, the image, the command and a volume for the attempt's files.
apiVersion: v1
kind: Pod
metadata: {}
spec:
  automountServiceAccountToken: false
  enableServiceLinks: false
  securityContext:
    runAsNonRoot: true
    runAsUser: 7600
    runAsGroup: 7600
    seccompProfile:
      type: RuntimeDefault
  containers:
    - name: job
      imagePullPolicy: IfNotPresent
      # The image has no home directory for this user.
      env: [{name: HOME, value: /tmp}]
      securityContext:
        allowPrivilegeEscalation: false
        capabilities:
          drop: [ALL]
