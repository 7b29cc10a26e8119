import { expect, test } from 'vitest';
import { compareVersions } from '#basics/nats/config-field.ts';
import { isOfVersion, isTooOldFor, releaseOf, SERVER_LINES, ServerVersion, sinceLevel } from './server-version.ts';

test('a line is any of its releases, and no other line that begins alike', () => {
  expect(isOfVersion('2.10.27', '2.10')).toBe(true);
  expect(isOfVersion('2.10.27', '2.1')).toBe(false);
  expect(isOfVersion('2.10.27', '2.10.2')).toBe(false);
});

test('each line has a release, and they are in order', () => {
  const releases = SERVER_LINES.map(releaseOf);

  expect(releases.every((release, at) => isOfVersion(release, SERVER_LINES[at] ?? ''))).toBe(true);
  expect(releases.toSorted(compareVersions)).toEqual(releases);
  expect(releaseOf('2.12.4')).toBe('2.12.4');
});

test.each([
  [0, '2.10.27', false],
  [1, '2.10.27', true],
  [1, '2.11.0', false],
  [2, '2.11.17', true],
  [4, '2.12.15', true],
  [4, '2.14.0', false],
  [9, '2.14.5', true],
])('what requires API level %i is damaged by %s: %s', (level, version, isDamaged) => {
  expect(isTooOldFor(level, version)).toBe(isDamaged);
  if (isDamaged) expect(compareVersions(version, sinceLevel(level))).toBe(-1);
});

test('a version without quotes in YAML is a number, and is refused', () => {
  expect(ServerVersion.safeParse(2.1).success).toBe(false);
  expect(ServerVersion.safeParse('newest').success).toBe(false);
  expect(ServerVersion.safeParse('2.10').success).toBe(true);
});
