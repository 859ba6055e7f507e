name: Nightly

on:
  schedule:
    - cron: "17 1 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  nightly:
    strategy:
      fail-fast: false
      matrix:
        # The parts of scripts/nightly.mjs. e2e/platforms/workflow.test.ts compares the two lists.
        part: [unit-1, unit-2, live, platforms, e2e, long, simulation, reserves, gray, spec, nemesis, fuzz, demo]
    uses: ./.github/workflows/debian.yml
    with:
      name: ${{ matrix.part }}
      command: npm run nightly -- ${{ matrix.part }}
