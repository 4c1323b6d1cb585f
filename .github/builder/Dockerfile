# The machine on which the workflows run tools/release and .ci/run. GitHub's runners have Ubuntu, but both need Debian 12.
FROM docker.io/library/swift:6.3.1-bookworm

COPY --from=docker.io/mambaorg/micromamba:2.3.3 /bin/micromamba /usr/local/bin/
COPY --from=docker.io/library/docker:28-cli /usr/local/bin/docker /usr/local/bin/
COPY --from=docker.io/library/docker:28-cli /usr/local/libexec/docker/cli-plugins/docker-buildx /usr/local/libexec/docker/cli-plugins/

# Both scripts install their own dependencies. The package lists stay, because they name the mirror for debootstrap.
# The tar archive bundles this machine's libraries, so they get their security updates first.
# The checkout belongs to the runner's user, and git would otherwise refuse to read it as root.
RUN export DEBIAN_FRONTEND=noninteractive && apt-get update && apt-get upgrade --yes && \
    apt-get install --yes --no-install-recommends \
      binutils ca-certificates debootstrap git nodejs npm python3 python3-venv && \
    git config --system safe.directory /checkout
WORKDIR /checkout
