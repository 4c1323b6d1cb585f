# Three nodes and two workers with TLS on one machine (docs/operate/containers.md):
#
#   tools/package --out cluster/container/dist
#   docker compose --file cluster/container/compose.yaml up --build --wait
#
# The cluster has access control, and clusterctl in the container n1 is logged in as its admin. The ports are
# published on the loopback interface only.
#
# These variables can be set in a file named .env next to this one:
#
#   CARILLON_WORKER_REPLICAS  The number of worker containers, which run four jobs each (default: 2).
#   CARILLON_WORKER_DRAIN     The seconds for which a stopping worker may finish its jobs (default: 600).
#   CARILLON_INSECURE         If true, a new cluster has no access control, and metrics need no token.
name: carillon

x-node: &node
  image: carillon:local
  pull_policy: never
  depends_on:
    certificates:
      condition: service_completed_successfully
  restart: unless-stopped
  # Allows 10 s for open calls, after the node has handed over its leadership.
  stop_grace_period: 40s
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
  CARILLON_INSECURE: ${CARILLON_INSECURE:-false}
  CARILLON_TLS_DIRECTORY: /etc/carillon/tls
  CARILLON_TLS_RENEWED_ELSEWHERE: "true"
  CARILLON_KEY_FILE: /etc/carillon/tls/secret.key
  CARILLON_KEY_FILE_OPTIONAL: "true"
  # Used by clusterctl inside the container.
  CARILLON_TLS_AUTHORITY: /etc/carillon/tls/authority.pem

services:
  # Creates missing certificates and renews those that expire soon. Each node receives only its own TLS key.
  # The workers receive only the CA's certificate. The nodes of an open cluster do not share a key for secrets by
  # themselves, so they get one here.
  certificates:
    image: carillon:local
    build: .
    # With the policy `build`, any `up` could produce a new image, and then restart all nodes at once.
    pull_policy: never
    user: "0:0"
    entrypoint: [sh, -ec]
    command:
      - |
        [ -d /pki/ca ] || [ -s /pki/secret.key ] || [ "${CARILLON_INSECURE:-}" != true ] ||
          clusterctl secret key new /pki/secret.key
        clusterctl cert init /pki --node n1=n1 --node n2=n2 --node n3=n3
        clusterctl cert renew /pki
        for node in n1 n2 n3; do
          install -o carillon -g carillon -m 0400 /pki/$$node/*.pem /tls/$$node/
          [ ! -s /pki/secret.key ] || install -o carillon -g carillon -m 0400 /pki/secret.key /tls/$$node/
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

  # Creates the workers' token with the login of n1, unless they have a valid one.
  token:
    <<: *node
    depends_on:
      n1: {condition: service_healthy}
    restart: "no"
    user: "0:0"
    cap_add: [SETGID, SETUID]
    entrypoint: [carillon-worker-token, /etc/carillon/worker/token]
    healthcheck:
      disable: true
    environment:
      CARILLON_ENDPOINTS: n1:7600,n2:7600,n3:7600
      CARILLON_TLS_AUTHORITY: /etc/carillon/tls/authority.pem
    volumes: ["n1:/var/lib/carillon", "worker-tls:/etc/carillon/tls:ro", "worker-token:/etc/carillon/worker"]

  # Only these containers run jobs, which therefore cannot reach the nodes' keys and data. Root reads the token, and
  # then becomes the image's user for good. A replaced worker leaves no absent host.
  worker:
    <<: *node
    depends_on:
      token: {condition: service_completed_successfully}
    user: "0:0"
    cap_add: [SETGID, SETUID]
    entrypoint:
      - sh
      - -ec
      - token=$$(cat /etc/carillon/worker/token); CARILLON_TOKEN=$$token exec carillon-as carillon carillon-entrypoint "$$@"
      - sh
    healthcheck:
      test: [CMD, carillon-as, carillon, carillon-probe, /readyz]
    command: [worker, --drain, "${CARILLON_WORKER_DRAIN:-600}"]
    # A duration is the sum of its parts. The worker needs 8 s after the drain to report results.
    stop_grace_period: ${CARILLON_WORKER_DRAIN:-600}s15s
    deploy:
      replicas: ${CARILLON_WORKER_REPLICAS:-2}
    environment:
      CARILLON_ENDPOINTS: n1:7600,n2:7600,n3:7600
      CARILLON_TLS_AUTHORITY: /etc/carillon/tls/authority.pem
    volumes: ["worker-tls:/etc/carillon/tls:ro", "worker-token:/etc/carillon/worker:ro"]

volumes:
  pki:
  n1:
  n2:
  n3:
  n1-tls:
  n2-tls:
  n3-tls:
  worker-tls:
  worker-token:
