# Runs .ci/run for pull requests. See docs/internals/testing.md.
#
# This workflow has never run. It has only been checked with actionlint.
name: CI

on: pull_request

permissions: {}

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true

defaults:
  run:
    shell: bash

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - name: Prepare Debian 12 with Swift
        run: docker build --tag builder .github/builder
      # The tests need root, mounts, new loop devices, and a /tmp that is not an overlay.
      - name: Run the tests
        run: |
          docker run --rm --init --privileged --volume /tmp --volume /dev:/dev \
            --volume "$GITHUB_WORKSPACE:/checkout" builder .ci/run
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        if: ${{ !cancelled() }}
        with:
          name: test-logs
          path: .build/test
          include-hidden-files: true
