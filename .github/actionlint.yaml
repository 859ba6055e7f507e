# GitHub has this runner, but actionlint 1.7.12 does not know it.
self-hosted-runner:
  labels: [ubuntu-26.04]
