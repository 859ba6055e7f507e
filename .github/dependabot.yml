version: 2
updates:
  - package-ecosystem: npm
    directory: /
    schedule:
      interval: weekly
    groups:
      # Electron ships a browser, so its security fixes get a pull request that waits for no other.
      libraries:
        patterns: ["*"]
        exclude-patterns: [electron]
    ignore:
      # See "Dependencies" in CONTRIBUTING.md.
      - dependency-name: "@peculiar/x509"
        update-types: ["version-update:semver-major"]
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: weekly
