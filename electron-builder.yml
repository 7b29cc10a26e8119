# Packages for Linux, macOS and Windows. What a packaged Jetlab needs at run time is inside: the built code, one native
# addon of the right platform, and one nats-server with its licence. `npm run package` adds what depends on the machine.
appId: io.jetlab.desktop
productName: Jetlab
copyright: Jetlab
npmRebuild: false
publish: null
beforePack: ./scripts/package/before-pack.ts
afterAllArtifactBuild: ./scripts/package/make-deb.ts
electronLanguages: [en-US]
toolsets:
  # The first one whose AppImage needs no FUSE 2, which Ubuntu 24.04 does not have.
  appimage: 1.0.3
directories:
  output: dist
  buildResources: resources/icons
files:
  - package.json
  - bin/*.mjs
  - out/**/*
  - '!out/**/*.map'
  - '!out/main/sqlite/prebuilds/!(${platform}-${arch}.node)'
  - resources/experiments/*.yaml
  - resources/lectures/*.yaml
  - resources/lessons/*.yaml
  - resources/lab-states/*.yaml
  - '!node_modules/node-*/**/*'
asar: true
asarUnpack:
  - out/main/sqlite/prebuilds/*.node
  - node_modules/@napi-rs/*/*.node
extraResources:
  - from: build/nats-server/${platform}-${arch}
    to: nats-server
  - from: resources/licenses
    to: licenses
  - from: out
    to: licenses
    filter: '*/licenses*'
# The broker host and the load generator are this binary run as Node, so that fuse stays on; what could inject code is off.
electronFuses:
  runAsNode: true
  enableNodeOptionsEnvironmentVariable: false
  enableNodeCliInspectArguments: false
  grantFileProtocolExtraPrivileges: false
  onlyLoadAppFromAsar: true
# What opens with the app: links, recordings, and by choice designs and experiments (src-main/desktop/opened.ts).
protocols:
  - name: Jetlab
    schemes: [jetlab]
fileAssociations:
  - ext: jetlab-replay
    name: Jetlab recording
    description: Jetlab recording
    mimeType: application/x-jetlab-replay
    role: Viewer
  - ext: jetlab
    name: Jetlab case
    description: Jetlab case
    mimeType: application/x-jetlab-case
    role: Viewer
linux:
  target: [AppImage, rpm]
  # `jetlab` is the command line.
  executableName: jetlab-desktop
  syncDesktopName: true
  maintainer: Jetlab
  # Debian 12 has the second name.
  mimeTypes: [application/yaml, application/x-yaml]
  category: Development
  # A picture of 1024 px has no folder in the icon theme.
  icon: icon.svg
  synopsis: Workbench for NATS JetStream with a local cluster inside
  artifactName: ${productName}-${version}-${arch}.${ext}
rpm:
  packageCategory: Development/Tools
  # Libraries by their file names: Fedora, RHEL and openSUSE give their packages different ones. RHEL 10 has no libXss.
  depends:
    - libgtk-3.so.0()(64bit)
    - libnotify.so.4()(64bit)
    - libnss3.so()(64bit)
    - libXtst.so.6()(64bit)
    - xdg-utils
    - libatspi.so.0()(64bit)
    - libuuid.so.1()(64bit)
    - libsecret-1.so.0()(64bit)
    - libasound.so.2()(64bit)
    - libgbm.so.1()(64bit)
    - libX11-xcb.so.1()(64bit)
    - libc.so.6(GLIBC_2.34)(64bit)
  afterRemove: resources/package/after-remove-rpm.sh
  # fpm reads options only before the first path.
  fpm:
    # Links to build ids would be the same files as those of every other app with this Electron.
    - --rpm-rpmbuild-define=_build_id_links none
    # Systems in FIPS mode refuse the default, MD5.
    - --rpm-digest=sha256
    # rpm removes only the folders that a package owns.
    - --directories=/opt/Jetlab
    - resources/package/jetlab-linux=/usr/bin/jetlab
mac:
  fileAssociations:
    - ext: [yaml, yml]
      name: YAML
      role: Editor
      rank: Alternate
  target: [dmg]
  category: public.app-category.developer-tools
  icon: icon.png
  artifactName: ${productName}-${version}-${arch}.${ext}
  hardenedRuntime: true
  extendInfo:
    NSLocalNetworkUsageDescription: Jetlab connects to NATS servers in your local network when you add them.
  extraResources: [{ from: resources/package/jetlab-mac, to: bin/jetlab }]
win:
  target: [nsis]
  icon: icon.png
  extraResources:
    - { from: build/command/jetlab.exe, to: bin/jetlab.exe }
    - { from: resources/package/jetlab.cmd, to: bin/jetlab.cmd }
nsis:
  artifactName: ${productName}-Setup-${version}-${arch}.${ext}
  include: resources/package/installer.nsh
  buildUniversalInstaller: false
  oneClick: true
  perMachine: false
  deleteAppDataOnUninstall: false
