name: Test and package

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04, windows-2025, macos-15]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 26
          cache: npm
      - name: Install system packages
        if: runner.os == 'Linux'
        run: |
          sudo apt-get update
          sudo apt-get install -y --no-install-recommends xvfb xauth libgtk-3-0t64 libnss3 libasound2t64 libgbm1 libx11-xcb1 \
            poppler-utils zbar-tools
      - name: Enlarge the screen, and turn off the printers so that tickets are PDF files
        if: runner.os == 'Windows'
        shell: powershell
        continue-on-error: true
        run: |
          Stop-Service -Name Spooler -Force
          Set-DisplayResolution -Width 1920 -Height 1080 -Force
      - run: node scripts/setup.mjs
      - name: Check that Electron is the official one, not the fallback
        id: electron
        run: node -e "import('./scripts/setup/runtime.mjs').then((runtime) => process.exit(Number(runtime.isFallbackRuntime())))"
      - run: npm test
      - run: npm run dist
        if: ${{ !cancelled() && steps.electron.outcome == 'success' }}
      - uses: actions/upload-artifact@v6
        if: failure()
        with:
          name: test-results-${{ matrix.os }}
          path: test-results
