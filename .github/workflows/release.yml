# Builds and publishes a release for a tag such as v1.2.3. See docs/internals/releasing.md.
#
# This workflow has never run. It has only been checked with actionlint.
name: Release

on:
  push:
    tags: ["v[0-9]+.[0-9]+.[0-9]+"]

# Only the job `build` runs the repository's code, and it cannot write anything.
permissions: {}

concurrency: release-${{ github.ref }}

defaults:
  run:
    shell: bash

jobs:
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - name: Prepare Debian 12 with Swift
        run: docker build --tag builder .github/builder
      # The bare roots need mounts, and a /tmp that is not an overlay. Kubernetes listens on the runner's loopback.
      - name: Build and try every artifact
        run: |
          docker run --rm --init --privileged --network host --volume /tmp \
            --volume /var/run/docker.sock:/var/run/docker.sock \
            --volume "$GITHUB_WORKSPACE:/checkout" --volume "$RUNNER_TEMP/release:/release" \
            --env CARILLON_MAINTAINER builder \
            tools/release --tag "$GITHUB_REF_NAME" --image "ghcr.io/${GITHUB_REPOSITORY,,}" /release
        env:
          CARILLON_MAINTAINER: ${{ vars.CARILLON_MAINTAINER }}
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: release
          path: ${{ runner.temp }}/release
          if-no-files-found: error
          compression-level: 0

  registry:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      packages: write
    steps:
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          name: release
      - run: sha256sum --check --strict SHA256SUMS
      - name: Push the image and the chart
        run: |
          version=${GITHUB_REF_NAME#v} repository=ghcr.io/${GITHUB_REPOSITORY,,}
          docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$TOKEN"
          helm registry login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$TOKEN"
          docker load --input "carillon-$version-image.tar.gz"
          docker push "$repository:$version"
          helm push "carillon-$version-chart.tgz" "oci://$repository/charts"
        env:
          TOKEN: ${{ github.token }}

  # The release page follows the registry, because its chart refers to the image there.
  assets:
    needs: registry
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          name: release
      - run: sha256sum --check --strict SHA256SUMS
      - name: Create the release page
        run: |
          changelog=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/$GITHUB_REF_NAME/docs/operate/changelog.md
          gh release create "$GITHUB_REF_NAME" ./* --repo "$GITHUB_REPOSITORY" --verify-tag \
            --title "Carillon ${GITHUB_REF_NAME#v}" --notes "Read the [changelog]($changelog) before you upgrade."
        env:
          GH_TOKEN: ${{ github.token }}

  pypi:
    needs: assets
    if: vars.PUBLISH_TO_PYPI == 'true'
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    environment: pypi
    permissions:
      id-token: write
    steps:
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          name: release
      - run: |
          sha256sum --check --strict SHA256SUMS
          mkdir wheel
          mv ./*.whl wheel
      - uses: pypa/gh-action-pypi-publish@release/v1
        with:
          packages-dir: wheel

  npm:
    needs: assets
    if: vars.PUBLISH_TO_NPM == 'true'
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    environment: npm
    steps:
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          name: release
      - run: sha256sum --check --strict SHA256SUMS
      # npm expands the variable when it reads the file, so the token is never written to disk.
      - name: Publish the npm archive
        run: |
          echo "//registry.npmjs.org/:_authToken=\${NPM_TOKEN}" >~/.npmrc
          npm publish --ignore-scripts "./carillon-${GITHUB_REF_NAME#v}-npm.tgz"
        env:
          NPM_TOKEN: ${{ secrets.NPM_TOKEN }}
