name: As root on Debian

on:
  workflow_call:
    inputs:
      name:
        description: Names the job and its results.
        type: string
        required: true
      command:
        type: string
        required: true

permissions:
  contents: read

jobs:
  run:
    name: ${{ inputs.name }}
    runs-on: ubuntu-26.04
    timeout-minutes: 120
    container:
      # The oldest Node that is supported. The image also has Git and a compiler, and the tests install their other packages.
      image: node:26-bookworm
      # The tests make namespaces and mount loop devices, which appear only in the host's /dev. They also leave orphans for init to reap.
      options: --privileged --init --volume /dev:/dev
    env:
      # A skipped test then counts as a failure.
      CI: "true"
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
          # The tests build earlier releases from their commits.
          fetch-depth: 0
      - name: Prepare the machine
        run: |
          # Git refuses a checkout that belongs to another user.
          chown -R root: . "$HOME"
          # The host's Ubuntu denies user namespaces to ordinary users, and Chromium's sandbox needs them.
          echo 0 > /proc/sys/kernel/apparmor_restrict_unprivileged_userns
          apt-get update
          apt-get install -y --no-install-recommends systemd libglib2.0-bin
      - run: ${{ inputs.command }}
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: test-results-${{ inputs.name }}
          path: test-results
