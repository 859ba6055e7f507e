name: Test and package

on:
  push:
    branches: [main]
    tags: ["v*"]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

jobs:
  debian:
    strategy:
      fail-fast: false
      matrix:
        # Together they are all of .ci/run. e2e/platforms/workflow.test.ts compares the two.
        groups: [lint types unit, live, platforms nemesis, e2e]
    uses: ./.github/workflows/debian.yml
    with:
      name: ${{ matrix.groups }}
      command: .ci/run ${{ matrix.groups }}

  test:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04, ubuntu-26.04, windows-2025, macos-26, macos-26-intel]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - name: Install system packages
        if: runner.os == 'Linux'
        run: |
          sudo apt-get update
          sudo apt-get install -y --no-install-recommends xvfb xauth libgtk-3-0t64 libnss3 libasound2t64 libgbm1 libx11-xcb1 \
            poppler-utils zbar-tools
      - name: Enlarge the screen
        if: runner.os == 'Windows'
        shell: powershell
        continue-on-error: true
        run: Set-DisplayResolution -Width 1920 -Height 1080 -Force
      - run: npm run setup
      - name: Check that Electron is the official one, not the fallback
        id: electron
        run: node -e "import('./scripts/setup/runtime.mjs').then((runtime) => process.exit(Number(runtime.isFallbackRuntime())))"
      # Named groups run all their tests, not only those of the quick run.
      - run: npm test -- lint types unit selling
      - run: npm run dist
        id: dist
        if: ${{ !cancelled() && steps.electron.outcome == 'success' }}
      - name: Sell in the packaged app, and pair, kill and restart a second kiosk
        if: ${{ !cancelled() && steps.dist.outcome == 'success' }}
        shell: bash
        run: |
          if [ "$RUNNER_OS" = Linux ]; then
            # Ubuntu denies user namespaces to a program that is not installed, so the sandbox needs its helper.
            sudo chown root:root release/linux-unpacked/chrome-sandbox
            sudo chmod 4755 release/linux-unpacked/chrome-sandbox
            xvfb-run -a npx playwright test unpacked.spec --output test-results/packaged
          else
            npx playwright test unpacked.spec --output test-results/packaged
          fi
      - uses: actions/upload-artifact@v7
        if: ${{ !cancelled() && steps.dist.outcome == 'success' && matrix.os != 'ubuntu-26.04' }}
        with:
          # Both Ubuntus make the same files. Installers of a system that has failed can be examined, but are not published.
          name: installers-${{ job.status }}-${{ matrix.os }}
          if-no-files-found: error
          compression-level: 0
          path: |
            release/*.deb
            release/*.tar.gz
            release/*.AppImage
            release/*.exe
            release/*.dmg
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: test-results-${{ matrix.os }}
          path: test-results

  release:
    # Nothing is published unless .ci/run has passed. A system that fails in `test` does not hold back the others, and its installers
    # are added if it passes when it is run again.
    if: ${{ !cancelled() && needs.debian.result == 'success' && github.event_name == 'push' && github.ref_type == 'tag' }}
    needs: [debian, test]
    runs-on: ubuntu-26.04
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v8
        with:
          pattern: installers-success-*
          merge-multiple: true
          path: installers
      - name: Publish the installers, with this version's section of the changelog
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          version=$(node -p "require('./package.json').version")
          if [ "$GITHUB_REF_NAME" != "v$version" ]; then
            echo "The tag is $GITHUB_REF_NAME, but package.json has version $version." >&2
            exit 1
          fi
          if ! compgen -G 'installers/*' > /dev/null; then
            echo "No system has passed its tests." >&2
            exit 1
          fi
          if gh release view "$GITHUB_REF_NAME" > /dev/null 2>&1; then
            gh release upload "$GITHUB_REF_NAME" installers/* --clobber
            exit
          fi
          awk -v version="$version" '$1 == "##" { isWanted = $2 == version; next } isWanted' CHANGELOG.md > notes.md
          gh release create "$GITHUB_REF_NAME" installers/* --verify-tag --title "Quorum Kiosk $version" --notes-file notes.md
