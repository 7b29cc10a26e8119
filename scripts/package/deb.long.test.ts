import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { Screen } from '../desktop/screen.ts';
import { DebianSystem, LEFT_BEHIND, MINUTES, run } from './testing/debian-system.ts';
import { pack } from './testing/pack.ts';

/** What a user does in a terminal, while the window opens. */
const SESSION = `
  until grep -q "shows its page in the window" window.log; do kill -0 $app || ! cat window.log; sleep 0.1; done
  grep -l "^NSpid:.*[0-9].[0-9]" /proc/[0-9]*/status > /dev/null && echo "The sandbox is on."
  until jetlab status | grep -q "3 of 3 nodes ready"; do kill -0 $app; sleep 0.1; done
  jetlab status
  jetlab experiment run leader-kill
  jetlab down
  wait $app`;

describe('the .deb in a new Debian 12', { timeout: MINUTES }, () => {
  let work: string;
  let system: DebianSystem;

  beforeAll(async () => {
    work = await mkdtemp(join(tmpdir(), 'jetlab-deb-'));
    const [made, created] = await Promise.all([
      pack(join(work, 'dist')),
      DebianSystem.create(join(work, 'system'), 'bookworm'),
    ]);
    system = created;
    await system.install(made('.deb'));
  }, MINUTES);

  afterAll(() => rm(work, { recursive: true, force: true }), MINUTES);

  test('has a valid menu entry with an icon of the theme, which opens recordings, links and YAML', async () => {
    const file = join(system.root, 'usr/share/applications/jetlab-desktop.desktop');
    const entry = await readFile(file, 'utf8');
    const theme = join(system.root, 'usr/share/icons/hicolor');
    const icon = `scalable/apps/${/^Icon=(.+)$/m.exec(entry)?.[1]}.svg`;

    expect(await run('desktop-file-validate', file)).toBe('');
    expect(await readFile(join(theme, 'index.theme'), 'utf8')).toContain('[scalable/apps]');
    await run('rsvg-convert', '--width=48', `--output=${join(work, 'icon.png')}`, join(theme, icon));
    expect(/^MimeType=(.+);$/m.exec(entry)?.[1]?.split(';').toSorted()).toEqual([
      'application/x-jetlab-case',
      'application/x-jetlab-replay',
      'application/x-yaml',
      'application/yaml',
      'x-scheme-handler/jetlab',
    ]);
    expect(await system.run('cat /usr/share/mime/globs')).toContain('application/x-jetlab-replay:*.jetlab-replay');
  });

  test('opens its window for an ordinary user without Node or a network, whose jetlab kills a leader', async () => {
    await using screen = await Screen.open();
    expect(await system.run('useradd --create-home tester; command -v node nodejs nats-server || true')).toBe('');
    const script = `set -e; JETLAB_WINDOW_TIMEOUT=300 jetlab-desktop 2> window.log & app=$!; ${SESSION}`;

    const [title, output] = await Promise.all([
      screen.focused(/^Cluster/),
      system.run(`su --whitelist-environment=DISPLAY - tester -c '${script}'`, screen.env['DISPLAY']),
    ]);

    expect(title).toBe('Cluster · Jetlab');
    expect(output).toContain('The sandbox is on.');
    expect(output).toMatch(/bundled \(/);
    expect(output).toMatch(/^pass\./m);
  });

  test('keeps its commands in an upgrade, and leaves nothing when it is removed', async () => {
    await system.run(
      'dpkg --install /tmp/app.deb; jetlab --version; test -x /usr/bin/jetlab-desktop; dpkg --purge jetlab',
    );

    expect(await system.run(LEFT_BEHIND)).toBe('');
  });
});
