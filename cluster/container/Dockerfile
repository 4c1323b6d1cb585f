# A Debian image with the Carillon package installed (see docs/operate/containers.md). To build it:
#
#   tools/package --out cluster/container/dist
#   docker build --tag carillon:local cluster/container
#
# BASE must be the Debian release that the package was built on, or a later one.
ARG BASE=docker.io/library/debian:12-slim
FROM ${BASE}

# Extra packages for handlers. The example module needs Python, and notifications over TLS need CA certificates.
ARG PACKAGES="python3 ca-certificates"

# The user has a fixed UID, because volumes outlive images and Kubernetes can only check numeric IDs.
# The examples' sandbox setting is removed, because an unprivileged container cannot create a sandbox and
# their jobs would wait forever.
RUN --mount=type=bind,target=/mnt \
    set -eu; \
    set -- /mnt/dist/carillon_*_"$(dpkg --print-architecture)".deb; \
    if [ $# -ne 1 ] || [ ! -f "$1" ]; then \
      echo "cluster/container/dist must contain exactly one package for $(dpkg --print-architecture):" \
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

# The data is in a subdirectory, because in Kubernetes the volume's top directory is owned by root.
ENV CARILLON_DATA=/var/lib/carillon/data \
    CARILLON_METRICS=127.0.0.1:7690
VOLUME /var/lib/carillon
USER 7600:7600
EXPOSE 7600 7680 7690
HEALTHCHECK --interval=5s --timeout=5s --start-period=60s CMD ["carillon-probe", "/readyz"]

# clusterd reaps only its own children. tini reaps the processes orphaned when a handler's supervisor is killed.
ENTRYPOINT ["tini", "--", "carillon-entrypoint"]
CMD []
