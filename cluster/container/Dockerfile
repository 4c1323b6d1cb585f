# A Debian image with the Carillon package installed (see docs/operate/containers.md). To build it:
#
#   tools/package --out cluster/container/dist
#   docker build --tag carillon:local cluster/container
#
# BASE must be the Debian release that the package was built on, or a later one.
ARG BASE=docker.io/library/debian:12-slim
# The launcher `kubernetes` needs kubectl, which supports clusters within one minor version of its own.
ARG KUBECTL=registry.k8s.io/kubectl:v1.34.3

FROM ${KUBECTL} AS kubectl

FROM ${BASE} AS package
RUN --mount=type=bind,target=/mnt \
    set -eu; \
    set -- /mnt/dist/carillon_*_"$(dpkg --print-architecture)".deb; \
    if [ $# -ne 1 ] || [ ! -f "$1" ]; then \
      echo "cluster/container/dist must contain exactly one package for $(dpkg --print-architecture):" \
        "empty it, and run tools/package --out cluster/container/dist" >&2; \
      exit 66; \
    fi; \
    cp "$1" /carillon.deb

FROM ${BASE}
COPY --from=kubectl /bin/kubectl /usr/local/bin/kubectl

# Extra packages for handlers. The example module needs Python, and notifications over TLS need CA certificates.
ARG PACKAGES="python3 ca-certificates"

# The users have fixed UIDs, because volumes outlive images and Kubernetes can only check numeric IDs.
# The second user runs the jobs of a single node.
# The launchers and carillon-probe need curl and ssh. carillon-exec explains the copy of env.
# Slim images omit documentation, but the licenses of the bundled libraries must stay with the programs.
RUN set -eu; \
    groupadd --gid 7600 carillon; \
    useradd --uid 7600 --gid 7600 --home-dir /var/lib/carillon/home --shell /usr/sbin/nologin carillon; \
    groupadd --gid 7601 carillon-jobs; \
    useradd --uid 7601 --gid 7601 --home-dir /var/lib/carillon/jobs --shell /usr/sbin/nologin carillon-jobs; \
    apt-get update; \
    DEBIAN_FRONTEND=noninteractive apt-get install --yes --no-install-recommends \
      tini curl openssh-client ${PACKAGES}; \
    apt-get clean; \
    rm -rf /var/lib/apt/lists/*; \
    groupadd --gid 65076 carillon-exec; \
    install -D -m 2111 -g carillon-exec /usr/bin/env /usr/local/libexec/carillon/env; \
    install -d /etc/carillon/tls /usr/share/doc/kubectl; \
    printf '%s\n' 'kubectl is from https://github.com/kubernetes/kubernetes' 'Copyright: The Kubernetes Authors' \
      'License: Apache-2.0' ' See /usr/share/common-licenses/Apache-2.0.' >/usr/share/doc/kubectl/copyright; \
    printf 'path-include /usr/share/doc/carillon/%s\n' NOTICE.gz 'libraries/*' >/etc/dpkg/dpkg.cfg.d/zz-carillon

# The examples' sandbox setting is removed, because an unprivileged container cannot create a sandbox and
# their jobs would wait forever.
RUN --mount=type=bind,from=package,source=/carillon.deb,target=/mnt/carillon.deb \
    set -eu; \
    apt-get update; \
    DEBIAN_FRONTEND=noninteractive apt-get install --yes --no-install-recommends /mnt/carillon.deb; \
    apt-get clean; \
    rm -rf /var/lib/apt/lists/*; \
    sed -i '/"isolation": "sandbox"/d' /usr/share/carillon/examples/*/module.json

COPY --chmod=0755 bin/ /usr/local/bin/

# The data is in a subdirectory, because in Kubernetes the volume's top directory is owned by root.
ENV CARILLON_DATA=/var/lib/carillon/data \
    CARILLON_METRICS=127.0.0.1:7690
VOLUME /var/lib/carillon
USER 7600:7600
EXPOSE 7600 7680 7690
HEALTHCHECK --interval=5s --timeout=5s --start-period=60s CMD ["carillon-exec", "carillon-probe", "/readyz"]
ENTRYPOINT ["carillon-entrypoint"]
CMD []
