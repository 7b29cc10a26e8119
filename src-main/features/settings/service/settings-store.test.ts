import { expect, test } from 'vitest';
import { tempDatabase } from '#core/testing/temp-database.ts';
import { SettingsStore } from './settings-store.ts';

test('settings begin with their defaults and keep changed values', () => {
  using store = tempDatabase();
  const settings = new SettingsStore(store.database);

  expect(settings.read()).toEqual({
    theme: 'system',
    callLog: true,
    callLogMegabytes: 64,
    projector: false,
    portBase: null,
    startWithApp: true,
    lastWindow: 'ask',
    timelineOpen: true,
    timelineOpenElsewhere: false,
    notes: '',
    looksForReleases: false,
    alerts: 'critical',
    firstStepsDone: [],
    sampleLanguage: 'TypeScript',
  });

  expect(settings.update({ theme: 'dark' })).toMatchObject({ theme: 'dark', projector: false });
  expect(new SettingsStore(store.database).read().theme).toBe('dark');
});

test('keeps an unknown setting, and uses the default for an invalid one', () => {
  using store = tempDatabase();
  const put = store.database.prepare('INSERT INTO settings VALUES (?, ?)');
  put.run('hologram', '{"depth":3}');
  put.run('theme', '"sepia"');
  put.run('portBase', 'not json');
  const settings = new SettingsStore(store.database);

  expect(settings.read()).toMatchObject({ theme: 'system', portBase: null });
  settings.update({ projector: true });

  expect(store.database.prepare("SELECT value FROM settings WHERE key = 'hologram'").pluck().get()).toBe('{"depth":3}');
});
