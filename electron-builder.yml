appId: invalid.quorum-kiosk
productName: Quorum Kiosk
directories:
  output: release
  buildResources: scripts/dist/resources
files:
  - out/**
  - "!out/**/*.map"
  - "!out/.sources"
  - "!out/main/electron-checksums.json"
  # Developer tools, which a kiosk does not need.
  - "!out/main/{nemesis,bench,flooder,simulate,fuzz,story,counter}.js"
  # All code is bundled, with its licences in out/{main,renderer}/licences.md.
  - "!node_modules/**"
  - package.json
asar: true
# Also put the licences next to the executable, so that they can be read without unpacking the asar archive.
extraFiles: [{ from: release/.made/licences.md, to: licences.md }]
electronLanguages: [en-US, de]
npmRebuild: false
publish: null
afterPack: scripts/dist/after-pack.cjs
# scripts/dist.mjs sets electronVersion and electronDist from the installed runtime. It also generates release/.made, which
# has the icons, the man page and the copyright file.
icon: release/.made/icons/512x512.png
electronFuses:
  runAsNode: false
  enableCookieEncryption: false
  enableNodeOptionsEnvironmentVariable: false
  enableNodeCliInspectArguments: false
  # This has no effect on Linux, where an edited archive goes undetected.
  enableEmbeddedAsarIntegrityValidation: true
  onlyLoadAppFromAsar: true
  loadBrowserProcessSpecificV8Snapshot: false
  # The app's page is loaded over app://, never over file://.
  grantFileProtocolExtraPrivileges: false
  # Changing a fuse invalidates Electron's signature, and Apple silicon refuses to run a program with an invalid one.
  resetAdHocDarwinSignature: true
linux:
  target: [dir, tar.gz, deb, AppImage]
  # Newer versions of Electron open the archive again for each page's preload script, and would misread it after an update.
  asarUnpack: [out/preload/**]
  extraFiles: [{ from: scripts/dist/resources/quorum-kiosk-tool, to: quorum-kiosk-tool }]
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
  # Pass no arguments, because electron-builder's default is --no-sandbox.
  executableArgs: []
deb:
  compression: zst
  packageCategory: misc
  # The builder's default list lacks libgbm1 and libasound2, which the binary links against, and libx11-xcb1, which it loads at
  # run time. Without that one it exits silently.
  # On Ubuntu 24.04, libasound2 alone may select an OSS emulation that lacks functions which Electron needs.
  depends: [libgtk-3-0, libnss3, libasound2t64 | libasound2, libgbm1, libx11-xcb1]
  # libgl1 enables GPU rendering.
  recommends: [cups-client, xdg-utils, libgl1]
  fpm:
    - release/.made/quorum-kiosk.1.gz=/usr/share/man/man1/quorum-kiosk.1.gz
    - release/.made/copyright=/usr/share/doc/quorum-kiosk/copyright
    - scripts/dist/resources/quorum-kiosk-tool=/usr/bin/quorum-kiosk-tool
win:
  target: [nsis]
  extraFiles: [{ from: scripts/dist/resources/quorum-kiosk-tool.cmd, to: quorum-kiosk-tool.cmd }]
  icon: release/.made/icons/icon.ico
  executableName: quorum-kiosk
nsis:
  oneClick: false
  perMachine: true
  include: scripts/dist/resources/firewall.nsh
  # Uninstalling must not delete the sales.
  deleteAppDataOnUninstall: false
mac:
  target: [dmg]
  # A DMG is for the processor of the machine that has built it, and a release has both.
  artifactName: quorum-kiosk-${version}-${arch}.${ext}
  extraResources: [{ from: scripts/dist/resources/quorum-kiosk-tool, to: quorum-kiosk-tool }]
  icon: release/.made/icons/icon.icns
  category: public.app-category.business
  # Without these, macOS denies the local network, and the kiosk finds neither the other kiosks nor its printer.
  extendInfo:
    NSLocalNetworkUsageDescription: The kiosk connects to the other kiosks and to its receipt printer. / Der Kiosk verbindet sich mit den anderen Kiosken und seinem Bondrucker.
    NSBonjourServices: [_quorum-kiosk._tcp]
