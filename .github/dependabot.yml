version: 2
updates:
  # Electron ships a browser, so its security fixes can't wait for the next release.
  - package-ecosystem: npm
    directory: /
    schedule:
      interval: weekly
    allow:
      - dependency-name: electron
