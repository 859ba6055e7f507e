appId: invalid.quorum-kiosk
productName: Quorum Kiosk
directories:
  output: release
  buildResources: scripts/dist/resources
files:
  - out/**
  - "!out/**/*.map"
  - "!out/.sources"
  # Programs of the maintainer's, not of a kiosk.
  - "!out/main/{nemesis,bench,simulate,fuzz}.js"
  # All that runs is bundled, and so are the licences: out/{main,renderer}/licences.md.
  - "!node_modules/**"
  - package.json
asar: true
# For whoever reads licences without unpacking the archive.
extraFiles: [{ from: release/.made/licences.md, to: licences.md }]
electronLanguages: [en-US, de]
npmRebuild: false
publish: null
afterPack: scripts/dist/after-pack.cjs
# electronVersion and electronDist are set by scripts/dist.mjs, from the runtime that is really in use; it also makes
# release/.made: the icons, the man page and the other papers of the deb.
icon: release/.made/icons/512x512.png
electronFuses:
  runAsNode: false
  enableCookieEncryption: false
  enableNodeOptionsEnvironmentVariable: false
  enableNodeCliInspectArguments: false
  # Has no effect on Linux: it is no protection against an edited archive there.
  enableEmbeddedAsarIntegrityValidation: true
  onlyLoadAppFromAsar: true
  loadBrowserProcessSpecificV8Snapshot: false
  # The page comes over app://, never over file://.
  grantFileProtocolExtraPrivileges: false
  # Changing a fuse breaks Electron's signature, and a Mac with Apple silicon starts no program with a broken one.
  resetAdHocDarwinSignature: true
linux:
  target: [dir, tar.gz, deb, AppImage]
  icon: release/.made/icons
  category: Office
  executableName: quorum-kiosk
  syncDesktopName: true
  synopsis: Ticket kiosk that agrees with the others on every sale
  desktop:
    entry:
      Name: Quorum Kiosk
      GenericName: Ticket kiosk
      GenericName[de]: Kartenkasse
      Keywords: tickets;sales;box office;
      StartupNotify: "true"
      SingleMainWindow: "true"
appImage:
  # The builder's default is --no-sandbox.
  executableArgs: []
deb:
  compression: zst
  packageCategory: misc
  # The builder's own list lacks libgbm1 and libasound2, which the binary links, and libx11-xcb1, which it opens when it
  # runs, and ends without a word where there is none.
  # On Ubuntu 24.04, libasound2 alone may select an OSS emulation that lacks functions which Electron needs.
  depends: [libgtk-3-0, libnss3, libasound2t64 | libasound2, libgbm1, libx11-xcb1]
  # libgl1: drawing by the graphics card, where there is one.
  recommends: [cups-client, xdg-utils, libgl1]
  fpm:
    - release/.made/quorum-kiosk.1.gz=/usr/share/man/man1/quorum-kiosk.1.gz
    - release/.made/copyright=/usr/share/doc/quorum-kiosk/copyright
    - scripts/dist/resources/quorum-kiosk-tool=/usr/bin/quorum-kiosk-tool
win:
  target: [nsis]
  icon: release/.made/icons/icon.ico
  executableName: quorum-kiosk
nsis:
  oneClick: false
  perMachine: true
  # What was sold stays.
  deleteAppDataOnUninstall: false
mac:
  target: [dmg]
  icon: release/.made/icons/icon.icns
  category: public.app-category.business
