import { execFileSync, spawnSync } from 'node:child_process';
import { chmodSync, cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { BuildResult } from 'electron-builder';

const ROOT = join(import.meta.dirname, '../..');

/** The usual ones, three that Electron needs and minimal systems lack, and the glibc of the native addons. */
const DEPENDS = [
  'libgtk-3-0, libnotify4, libnss3, libxss1, libxtst6, xdg-utils, libatspi2.0-0, libuuid1, libsecret-1-0',
  'libasound2t64 | libasound2, libgbm1, libx11-xcb1',
  'libc6 (>= 2.34)',
].join(', ');

/**
 * electron-builder calls this at its end. It makes the .deb from the packed folder with `dpkg-deb`, because the builder
 * would download a tool for that. The package needs no scripts: dpkg's triggers register its menu entry and file types.
 */
export default function makeDeb({ outDir, configuration }: BuildResult): string[] {
  if (process.platform !== 'linux') return [];
  if (spawnSync('dpkg-deb', ['--version']).status !== 0) {
    console.log('Made no .deb, because dpkg-deb is not installed.');
    return [];
  }
  const { version, description } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8')) as {
    version: string;
    description: string;
  };
  const { synopsis, mimeTypes } = configuration.linux ?? {};
  const types = [configuration.fileAssociations ?? []].flat();
  const arch = process.arch === 'x64' ? 'amd64' : process.arch;
  const tree = mkdtempSync(join(outDir, 'deb-'));
  const write = (path: string, text: string, mode = 0o644): void => {
    mkdirSync(dirname(join(tree, path)), { recursive: true });
    writeFileSync(join(tree, path), text, { mode });
  };
  const run = (program: string, ...args: string[]): string =>
    execFileSync(program, args, { cwd: tree, encoding: 'utf8' });
  try {
    cpSync(
      join(outDir, process.arch === 'x64' ? 'linux-unpacked' : `linux-${process.arch}-unpacked`),
      join(tree, 'opt/Jetlab'),
      { recursive: true },
    );
    write('usr/bin/jetlab', readFileSync(join(ROOT, 'resources/package/jetlab-linux'), 'utf8'), 0o755);
    write('usr/bin/jetlab-desktop', '#!/bin/sh\nexec /opt/Jetlab/jetlab-desktop "$@"\n', 0o755);
    write(
      'usr/share/icons/hicolor/scalable/apps/jetlab-desktop.svg',
      readFileSync(join(ROOT, 'resources/icons/icon.svg'), 'utf8'),
    );
    write(
      'usr/share/applications/jetlab-desktop.desktop',
      `[Desktop Entry]
Type=Application
Name=Jetlab
Comment=${synopsis}
Exec=/opt/Jetlab/jetlab-desktop %U
Icon=jetlab-desktop
StartupWMClass=jetlab-desktop
Categories=Development;
MimeType=${[...types.map(({ mimeType }) => mimeType), ...(mimeTypes ?? [])].join(';')};x-scheme-handler/jetlab;
`,
    );
    write(
      'usr/share/mime/packages/jetlab-desktop.xml',
      `<?xml version="1.0" encoding="utf-8"?>
<mime-info xmlns="http://www.freedesktop.org/standards/shared-mime-info">
${types.map(({ mimeType, name, ext }) => `  <mime-type type="${mimeType}"><comment>${name}</comment><glob pattern="*.${String(ext)}"/></mime-type>`).join('\n')}
</mime-info>
`,
    );
    write(
      'DEBIAN/control',
      `Package: jetlab
Version: ${version.replace('-', '~')}
Architecture: ${arch}
Maintainer: Jetlab
Section: devel
Priority: optional
Installed-Size: ${Number.parseInt(run('du', '-sk', '.'), 10)}
Depends: ${DEPENDS}
Description: ${synopsis}
 ${description}
`,
    );
    run('chmod', '-R', 'u=rwX,go=rX', '.');
    // Chromium's sandbox needs this helper where a user may not make namespaces, as on Ubuntu 24.04.
    chmodSync(join(tree, 'opt/Jetlab/chrome-sandbox'), 0o4755);
    const deb = join(outDir, `Jetlab-${version}-${arch}.deb`);
    run('dpkg-deb', '--root-owner-group', '-Zzstd', '-z9', '--build', '.', deb);
    console.log(`Made ${deb}`);
    return [deb];
  } finally {
    rmSync(tree, { recursive: true, force: true });
  }
}
