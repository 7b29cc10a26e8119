import { createHash } from 'node:crypto';
import { globSync, readFileSync } from 'node:fs';
import { mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Ajv } from 'ajv';
import { describe, expect, onTestFinished, test } from 'vitest';
import { parse } from 'yaml';
import { runQuietly } from '../console/run.ts';

/* Checks the release workflow and manifests without making a release. */
const root = join(import.meta.dirname, '../..');
const read = (path: string) => readFileSync(join(root, path), 'utf8');
const NOT_INSTALLED = 127;
const HOMEPAGE = 'https://git.example/owner/jetlab';
const { version } = JSON.parse(read('package.json')) as { version: string };
const config = parse(read('electron-builder.yml')) as {
  appId: string;
  mac: { artifactName: string; extendInfo: object };
  rpm: { fpm: string[] };
  nsis: { artifactName: string };
};

describe('the configuration of the packages', () => {
  test('gives fpm the options of the rpm before its paths', () => {
    const { fpm } = config.rpm;

    expect(fpm.slice(fpm.findIndex((word) => !word.startsWith('-'))).filter((word) => word.startsWith('-'))).toEqual(
      [],
    );
  });

  test('has the id that the app gives its windows', () => {
    expect(read('src-main/desktop/main.ts')).toContain(`const APP_ID = '${config.appId}';`);
  });

  test('lets macOS ask for the local network', () => {
    expect(config.mac.extendInfo).toHaveProperty('NSLocalNetworkUsageDescription');
  });
});

describe('the release workflow', () => {
  const { jobs } = parse(read('.github/workflows/release.yml')) as {
    jobs: Record<
      'package' | 'release',
      {
        strategy: { matrix: { include: { os: string; target: string }[] } };
        steps: { if?: string; run?: string; uses?: string }[];
      }
    >;
  };

  test('packs on the processor that a package is for, whose keychain npm installs', () => {
    for (const { os, target } of jobs.package.strategy.matrix.include) {
      expect(target.split(' ').slice(1), os).toEqual([/arm|^macos-latest$/.test(os) ? '--arm64' : '--x64']);
    }
  });

  test.each(['Linux', 'macOS', 'Windows'])('tries the packed app on %s', (system) => {
    const there = jobs.package.steps.filter((step) => step.if === `runner.os == '${system}'`);

    expect(there.map(({ run }) => run).join('\n')).toContain('scripts/package/try-packed.ts');
  });

  test('attests only where GitHub can', () => {
    expect(jobs.release.steps.find(({ uses }) => uses?.startsWith('actions/attest'))?.if).toContain("== 'public'");
  });

  test('passes actionlint, with the other workflows', async ({ skip }) => {
    // Lists the workflow files, because actionlint finds them by itself only in a Git repository.
    const workflows = globSync('.github/workflows/*.yml', { cwd: root });
    const { code, output } = await runQuietly('actionlint', workflows, { cwd: root });

    if (code === NOT_INSTALLED) skip('actionlint is not installed');
    expect(code, output).toBe(0);
  });
});

describe('the files for Homebrew and winget', () => {
  const named = (pattern: string, arch: string, ext: string) => {
    const values: Record<string, string> = { productName: 'Jetlab', version, arch, ext };
    return pattern.replaceAll(/\$\{(\w+)\}/g, (_, name: string) => values[name] ?? '');
  };
  const dmg = (arch: string) => named(config.mac.artifactName, arch, 'dmg');
  const setup = (arch: string) => named(config.nsis.artifactName, arch, 'exe');
  const archive = `jetlab-${version}.tgz`;
  const PACKAGES = [dmg('arm64'), dmg('x64'), setup('arm64'), setup('x64'), archive];
  const urlOf = (name: string) => `${HOMEPAGE}/releases/download/v${version}/${name}`;
  /** In this test, the content of each package is its name. */
  const digestOf = (name: string) => createHash('sha256').update(name).digest('hex');

  async function write(packages: readonly string[]) {
    const folder = await mkdtemp(join(tmpdir(), 'jetlab-release-'));
    onTestFinished(() => rm(folder, { recursive: true, force: true }));
    for (const name of packages) await writeFile(join(folder, name), name);
    const ended = await runQuietly(process.execPath, [
      join(import.meta.dirname, 'write-manifests.ts'),
      folder,
      HOMEPAGE,
    ]);
    return { ...ended, folder, text: (name: string) => readFile(join(folder, name), 'utf8') };
  }

  test('name the packages that electron-builder makes, each with its own digest', async () => {
    const { text } = await write(PACKAGES);

    const cask = await text('jetlab.rb');
    expect(cask.replaceAll('#{version}', version).replaceAll('#{arch}', 'x64')).toContain(`url "${urlOf(dmg('x64'))}"`);
    expect(cask).toMatch(new RegExp(`arm: +"${digestOf(dmg('arm64'))}",\\s+intel: "${digestOf(dmg('x64'))}"`));
    expect(cask).toContain(`quit: "${config.appId}"`);
    expect(await text('jetlab-cli.rb')).toContain(`url "${urlOf(archive)}"\n  sha256 "${digestOf(archive)}"`);
    expect(parse(await text('Jetlab.Jetlab.installer.yaml'))).toMatchObject({
      PackageVersion: version,
      Installers: ['x64', 'arm64'].map((arch) => ({
        Architecture: arch,
        InstallerUrl: urlOf(setup(arch)),
        InstallerSha256: digestOf(setup(arch)).toUpperCase(),
      })),
    });
  });

  test('are not written if a package is missing', async () => {
    const { code, output, folder } = await write(PACKAGES.slice(0, -1));

    expect(code).toBe(1);
    expect(output).toContain(archive);
    expect(await readdir(folder)).toHaveLength(PACKAGES.length - 1);
  });

  test.for(['jetlab.rb', 'jetlab-cli.rb'])('%s is Ruby', async (name, { skip }) => {
    const { code, output } = await runQuietly('ruby', ['-wc', join((await write(PACKAGES)).folder, name)]);

    if (code === NOT_INSTALLED) skip('Ruby is not installed');
    expect(output.trim()).toBe('Syntax OK');
  });

  const schemas = process.env['JETLAB_WINGET_SCHEMAS'];
  test.runIf(schemas).for(['', '.installer', '.locale.en-US'])('Jetlab.Jetlab%s.yaml fits its schema', async (part) => {
    const { text } = await write(PACKAGES);
    const manifest = parse(await text(`Jetlab.Jetlab${part}.yaml`)) as Record<string, string>;
    const file = join(schemas ?? '', `manifest.${manifest['ManifestType']}.${manifest['ManifestVersion']}.json`);
    const schema = JSON.parse(await readFile(file, 'utf8')) as object;

    // Forbid additional properties. The schemas allow them, so a misspelt field would pass.
    const check = new Ajv({ strict: false, validateFormats: false }).compile({
      ...schema,
      additionalProperties: false,
    });

    expect(check(manifest), JSON.stringify(check.errors)).toBe(true);
  });
});
