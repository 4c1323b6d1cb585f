# The image is a Debian with Carillon's package installed (docs/operate/containers.md):
#
#   tools/package --out cluster/container/dist
#   docker build --tag carillon:local cluster/container
#
# BASE is the Debian release that the package was built on, or a later one.
ARG BASE=docker.io/library/debian:12-slim
FROM ${BASE}

# What handlers need. The example module needs Python, and notices over TLS the certificates.
ARG PACKAGES="python3 ca-certificates"

# The user has a fixed number, because volumes outlive images and Kubernetes checks only numbers.
# An unprivileged container cannot make a sandbox, so the examples would wait for one.
RUN --mount=type=bind,target=/mnt \
    set -eu; \
    set -- /mnt/dist/carillon_*_"$(dpkg --print-architecture)".deb; \
    if [ $# -ne 1 ] || [ ! -f "$1" ]; then \
      echo "cluster/container/dist must hold exactly one package for $(dpkg --print-architecture):" \
        "empty it, and run tools/package --out cluster/container/dist" >&2; \
      exit 66; \
    fi; \
    groupadd --gid 7600 carillon; \
    useradd --uid 7600 --gid 7600 --home-dir /nonexistent --shell /usr/sbin/nologin carillon; \
    apt-get update; \
    DEBIAN_FRONTEND=noninteractive apt-get install --yes --no-install-recommends "$1" tini ${PACKAGES}; \
    apt-get clean; \
    rm -rf /var/lib/apt/lists/*; \
    sed -i '/"isolation": "sandbox"/d' /usr/share/carillon/examples/*/module.json; \
    install -d /etc/carillon/tls; \
    install -m 0755 /mnt/bin/* /usr/local/bin/

# The data lies one level below the volume, whose top belongs to root in Kubernetes.
ENV CARILLON_DATA=/var/lib/carillon/data \
    CARILLON_METRICS=127.0.0.1:7690
VOLUME /var/lib/carillon
USER 7600:7600
EXPOSE 7600 7680 7690
HEALTHCHECK --interval=5s --timeout=5s --start-period=60s CMD ["carillon-probe", "/readyz"]

# clusterd waits only for its own children. tini reaps what a killed supervisor of handlers leaves.
ENTRYPOINT ["tini", "--", "carillon-entrypoint"]
CMD []
