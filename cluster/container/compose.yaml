# Three nodes with TLS on one machine (docs/operate/containers.md):
#
#   tools/package --out cluster/container/dist
#   docker compose --file cluster/container/compose.yaml up --build --wait
#
# The cluster has access control, and clusterctl in the container n1 is logged in as its admin. The ports are
# published on the loopback interface only.
#
# These variables can be set in a file named .env next to this one:
#
#   CARILLON_NODE_SLOTS       The number of jobs that each node runs at once (default: 4).
#   CARILLON_WORKER_REPLICAS  The number of worker containers (default: 0).
#   CARILLON_WORKER_DRAIN     The seconds for which a stopping worker may finish its jobs (default: 600).
#   CARILLON_WORKER_TOKEN     The workers' token, from 'clusterctl access grant workers worker -o name'.
#   CARILLON_INSECURE         If true, a new cluster has no access control, and metrics need no token.
name: carillon

x-node: &node
  image: carillon:local
  pull_policy: never
  depends_on:
    certificates:
      condition: service_completed_successfully
  restart: unless-stopped
  # Allows 300 s for running jobs, 10 s for open calls, and 8 s for the worker to report results.
  stop_grace_period: 330s
  read_only: true
  tmpfs: ["/tmp:exec"]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]

x-environment: &environment
  CARILLON_FOUNDER: n1
  CARILLON_JOIN: n1:7600,n2:7600,n3:7600
  CARILLON_LISTEN: 0.0.0.0:7600
  CARILLON_METRICS: 0.0.0.0:7690
  CARILLON_CONSOLE_HOSTS: localhost
  CARILLON_WORKERS: ${CARILLON_NODE_SLOTS:-4}
  # A container cannot hide the node's keys from jobs, so the node would otherwise run none. If your jobs must not
  # see those keys, set CARILLON_NODE_SLOTS to 0, and use the workers.
  CARILLON_WORKER_ISOLATION: none
  CARILLON_INSECURE: ${CARILLON_INSECURE:-false}
  CARILLON_TLS_DIRECTORY: /etc/carillon/tls
  CARILLON_KEY_FILE: /etc/carillon/tls/secret.key
  # Used by clusterctl inside the container.
  CARILLON_TLS_AUTHORITY: /etc/carillon/tls/authority.pem

services:
  # Creates missing certificates and renews those that expire soon. Each node receives only its own TLS key.
  # All nodes share the encryption key for secrets. The workers receive only the CA's certificate.
  certificates:
    image: carillon:local
    build: .
    # With the policy `build`, any `up` could produce a new image, and then restart all nodes at once.
    pull_policy: never
    user: "0:0"
    entrypoint: [sh, -ec]
    command:
      - |
        clusterctl cert init /pki --node n1=n1 --node n2=n2 --node n3=n3
        clusterctl cert renew /pki
        [ -s /pki/secret.key ] || clusterctl secret key new /pki/secret.key
        for node in n1 n2 n3; do
          install -o carillon -g carillon -m 0400 /pki/$$node/*.pem /pki/secret.key /tls/$$node/
          chmod 0444 /tls/$$node/authority.pem
        done
        install -m 0444 /pki/authority.pem /tls/worker/
    network_mode: none
    healthcheck:
      disable: true
    read_only: true
    cap_drop: [ALL]
    cap_add: [CHOWN, FOWNER]
    security_opt: ["no-new-privileges:true"]
    volumes: ["pki:/pki", "n1-tls:/tls/n1", "n2-tls:/tls/n2", "n3-tls:/tls/n3", "worker-tls:/tls/worker"]

  n1:
    <<: *node
    hostname: n1
    environment:
      <<: *environment
      CARILLON_NAME: n1
      CARILLON_ADVERTISE: n1:7600
      CARILLON_CONSOLE: 0.0.0.0:7681
    ports: ["127.0.0.1:7601:7600", "127.0.0.1:7681:7681", "127.0.0.1:7691:7690"]
    volumes: ["n1:/var/lib/carillon", "n1-tls:/etc/carillon/tls:ro"]

  n2:
    <<: *node
    hostname: n2
    environment:
      <<: *environment
      CARILLON_NAME: n2
      CARILLON_ADVERTISE: n2:7600
      CARILLON_CONSOLE: 0.0.0.0:7682
    ports: ["127.0.0.1:7602:7600", "127.0.0.1:7682:7682", "127.0.0.1:7692:7690"]
    volumes: ["n2:/var/lib/carillon", "n2-tls:/etc/carillon/tls:ro"]

  n3:
    <<: *node
    hostname: n3
    environment:
      <<: *environment
      CARILLON_NAME: n3
      CARILLON_ADVERTISE: n3:7600
      CARILLON_CONSOLE: 0.0.0.0:7683
    ports: ["127.0.0.1:7603:7600", "127.0.0.1:7683:7683", "127.0.0.1:7693:7690"]
    volumes: ["n3:/var/lib/carillon", "n3-tls:/etc/carillon/tls:ro"]

  # Jobs in these containers cannot reach the nodes' keys and data. A replaced worker leaves no absent host.
  worker:
    <<: *node
    command: [worker, --drain, "${CARILLON_WORKER_DRAIN:-600}"]
    # A duration is the sum of its parts. The worker needs 8 s after the drain to report results.
    stop_grace_period: ${CARILLON_WORKER_DRAIN:-600}s15s
    deploy:
      replicas: ${CARILLON_WORKER_REPLICAS:-0}
    environment:
      CARILLON_ENDPOINTS: n1:7600,n2:7600,n3:7600
      CARILLON_TLS_AUTHORITY: /etc/carillon/tls/authority.pem
      CARILLON_TOKEN: ${CARILLON_WORKER_TOKEN:-}
    volumes: ["worker-tls:/etc/carillon/tls:ro"]

volumes:
  pki:
  n1:
  n2:
  n3:
  n1-tls:
  n2-tls:
  n3-tls:
  worker-tls:
