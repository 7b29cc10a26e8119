import type { Database } from 'better-sqlite3';
import type { z } from 'zod';
import { DEFAULT_LOG_MB } from '#broker/observe/call/model/call-log.ts';
import { parseJson, StateRows } from '#platform/workspace/state-rows.ts';
import { Settings } from '../model/settings.ts';

const DEFAULTS: Settings = {
  theme: 'system',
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
  callLog: true,
  callLogMegabytes: DEFAULT_LOG_MB,
};

/**
 * Stores the user's settings in the database, one row each. Rows with unknown keys are preserved, because a newer
 * version may have written them. A value that is not valid counts as not set.
 */
export class SettingsStore {
  readonly #rows: StateRows;
  readonly #defaults: Settings;

  constructor(database: Database, defaults: Partial<Settings> = {}) {
    this.#defaults = { ...DEFAULTS, ...defaults };
    this.#rows = new StateRows(database, 'settings');
  }

  read(): Settings {
    const stored = new Map(this.#rows.under('').map(({ key, value }) => [key, value]));
    const values = Object.entries<z.ZodType>(Settings.shape).map(([key, schema]) => [
      key,
      parseJson(schema, stored.get(key) ?? null) ?? this.#defaults[key as keyof Settings],
    ]);
    return Settings.parse(Object.fromEntries(values));
  }

  /** Changes only the given keys and returns all settings. */
  update(change: Partial<Settings>): Settings {
    const given = Object.entries(change).filter(([, value]) => value !== undefined);
    this.#rows.put(Object.fromEntries(given.map(([key, value]) => [key, JSON.stringify(value)])));
    return this.read();
  }
}
