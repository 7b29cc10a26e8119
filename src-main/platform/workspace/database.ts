import { chmodSync, existsSync, readdirSync, renameSync, rmSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import Database from 'better-sqlite3';
import { workspaceError } from '#basics/errors/workspace-errors.ts';
import { isDatabaseDamage } from '#basics/errors/workspace-errors.ts';
import { migrations as known } from './migrations/all.ts';
import type { Migration } from './migrations/migration.ts';

export interface OpenedDatabase {
  database: Database.Database;
  /** If the database file was damaged, the path to which it was renamed. Usually `null`. */
  damaged: string | null;
}

/**
 * Opens the database and brings its schema up to date:
 *
 *     file ── damaged ──────────> renamed with a time stamp; a new one is made
 *       ├── newer than known ───> `database-too-new`, untouched
 *       └── older ──────────────> copied to jetlab.db.v<old>.bak, then migrated in one transaction
 */
export function openDatabase(
  path: string,
  options: { now?: number; migrations?: readonly Migration[] } = {},
): OpenedDatabase {
  const migrations = options.migrations ?? known;
  const sound = openSound(path, migrations);
  const damaged = sound === null ? moveAside(path, options.now ?? Date.now()) : null;
  const database = sound ?? new Database(path);
  try {
    migrate(database, path, migrations);
    // Write-ahead log, synced at checkpoints, because the timeline is written often. After a power loss, the last
    // second may be missing.
    database.pragma('journal_mode = WAL');
    database.pragma('synchronous = NORMAL');
    makePrivate(path);
  } catch (error) {
    database.close();
    throw error;
  }
  return { database, damaged };
}

/** Returns the path to which a damaged file is renamed: its old path plus `.damaged-` and a time stamp. */
export function damagedName(path: string, now: number): string {
  const stamp = new Date(now).toISOString().replaceAll(/[-:]/g, '').replace('.', '-');
  return `${path}.damaged-${stamp}`;
}

/** Opens and checks the database file; `null` if it is damaged. */
function openSound(path: string, migrations: readonly Migration[]): Database.Database | null {
  if (!existsSync(path)) return new Database(path);
  let database: Database.Database | null = null;
  try {
    database = new Database(path);
    if (database.pragma('quick_check', { simple: true }) === 'ok' && hasItsTables(database, migrations))
      return database;
    database.close();
    return null;
  } catch (error) {
    database?.close();
    if (isDatabaseDamage(error) || isUnsupportedFormat(error)) return null;
    throw error;
  }
}

/**
 * Whether an error means a damaged file header. Checks the message, because SQLite has no specific error code for it.
 */
function isUnsupportedFormat(error: unknown): boolean {
  return error instanceof Database.SqliteError && error.message === 'unsupported file format';
}

/**
 * Whether the file has the columns that its schema version should have. SQLite's own check accepts a file whose version
 * number or column names have changed.
 */
function hasItsTables(database: Database.Database, migrations: readonly Migration[]): boolean {
  const found = versionOf(database);
  if (found > (migrations.at(-1)?.version ?? 0)) return true;
  const model = new Database(':memory:');
  try {
    for (const migration of migrations) if (migration.version <= found) migration.up(model);
    return columnsOf(model) === columnsOf(database);
  } finally {
    model.close();
  }
}

function columnsOf(database: Database.Database): string {
  const columns = database.prepare<[], string>(
    `SELECT t.name || '.' || c.name FROM sqlite_schema t, pragma_table_info(t.name) c
     WHERE t.type = 'table' AND t.name NOT LIKE 'sqlite_%' ORDER BY 1`,
  );
  return columns.pluck().all().join();
}

function versionOf(database: Database.Database): number {
  return Number(database.pragma('user_version', { simple: true }));
}

function moveAside(path: string, now: number): string {
  const aside = damagedName(path, now);
  renameSync(path, aside);
  for (const suffix of ['-wal', '-shm']) {
    if (existsSync(path + suffix)) renameSync(path + suffix, aside + suffix);
  }
  return aside;
}

function migrate(database: Database.Database, path: string, migrations: readonly Migration[]): void {
  const found = versionOf(database);
  const latest = migrations.at(-1)?.version ?? 0;
  if (found > latest) throw workspaceError('database-too-new', { path, found, known: latest });
  if (found === latest) return;
  if (found > 0) backUp(database, `${path}.v${found}.bak`);
  database.transaction(() => {
    for (const migration of migrations) {
      if (migration.version <= found) continue;
      migration.up(database);
      database.pragma(`user_version = ${migration.version}`);
    }
  })();
}

function backUp(database: Database.Database, to: string): void {
  rmSync(to, { force: true });
  database.prepare('VACUUM INTO ?').run(to);
}

/**
 * Lets only the owner read the database, its write-ahead log and its copies. They hold the passwords of the lab, and a
 * workspace folder that the user has created may be readable by others. SQLite gives each later write-ahead log the
 * file mode of the database.
 */
function makePrivate(path: string): void {
  const folder = dirname(path);
  for (const name of readdirSync(folder).filter((each) => each.startsWith(basename(path)))) {
    try {
      chmodSync(join(folder, name), 0o600);
    } catch {
      // Some file systems have no modes, such as FAT. That must not keep the lab from starting.
    }
  }
}
