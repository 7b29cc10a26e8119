import { createHash } from 'node:crypto';
import { copyFileSync, existsSync, mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import { workspaceError } from '#basics/errors/workspace-errors.ts';
import { replaceFile } from '#basics/node/files/index.ts';
import { LAB_ACCOUNT } from '#broker/cluster/access/model/access.ts';
import { AccountExtras, LabAccess } from '#broker/cluster/access/model/lab-access.ts';
import { DEFAULT_SIZE, LabShape, formatShape } from '#broker/cluster/lab/model/lab-shape.ts';
import { Persistence } from '#broker/cluster/lab/model/lab.ts';
import { LabListeners } from '#broker/cluster/link/model/listeners.ts';
import { LabVersions } from '#broker/cluster/server/model/server-version.ts';
import { damagedName } from './database.ts';
import type { DeferredWrites } from './deferred-writes.ts';
import { readLastShape } from './last-shape.ts';
import { inspectStore, nodesWithStore } from './node-stores.ts';
import type { WorkspaceFiles } from './paths.ts';
import { parseJson, type StateRows } from './state-rows.ts';

/**
 * The lab's settings that must match its stored data: with different settings, the servers cannot open that data
 * correctly. A missing value means the default.
 */
const LabSetup = z
  .strictObject({
    persistence: Persistence,
    /** The lab's topology: the number of nodes, or its regions and edges. */
    size: LabShape,
    /**
     * The topology with which the lab's persistent data was written. Set only while the lab is ephemeral, and only if
     * nodes were added or removed since it became ephemeral.
     */
    'persistent-size': z.strictObject({ size: LabShape.optional() }),
    /** The versions of nats-server that the user chose. */
    versions: LabVersions,
    /** The subject mappings and users that a design has added to the servers' configuration. */
    account: AccountExtras,
    /** How clients log in, with the secrets of the lab. */
    access: LabAccess,
    /** Lines that the user adds to the configuration of the servers. */
    'own-config': z.string(),
    /** The listeners for WebSocket, MQTT and access from the network, with the password for that access. */
    listeners: LabListeners,
  })
  .partial();
type LabSetup = z.infer<typeof LabSetup>;

const VERSION = 1;
const KEYS = LabSetup.keyof().options;
const SetupFile = LabSetup.extend({ version: z.literal(VERSION) });
const Versioned = z.object({ version: z.number() });

/**
 * The key of the database row that holds the SHA-256 of setup.json, as it was when its values were last copied into the
 * database.
 */
const DIGEST_ROW = 'setup-digest';
/**
 * The key of a row that every version of Jetlab writes when it starts a lab. If the row is missing, the lab has never
 * been started with this database.
 */
const STARTED_ROW = 'port-base';

/**
 * Stores the lab's topology, logins and extra server configuration. They are kept in `lab/setup.json`, next to the
 * nodes' data, and copied into the database, so that they survive the loss of either. If both are lost, the lab refuses
 * to start: with a wrong topology the servers would delete streams, and with default logins any client could connect.
 */
export class LabSetupStore {
  /** Notices for the user about what was repaired when the setup was loaded. */
  readonly notices: string[] = [];
  readonly #files: WorkspaceFiles;
  readonly #rows: StateRows;
  readonly #writes: DeferredWrites;
  #setup: LabSetup | null;

  /** @throws JetlabError `database-too-new` if a newer Jetlab wrote the file */
  constructor(files: WorkspaceFiles, rows: StateRows, writes: DeferredWrites) {
    this.#files = files;
    this.#rows = rows;
    this.#writes = writes;
    const text = existsSync(files.setup) ? readFileSync(files.setup, 'utf8').replace(/^\uFEFF/, '') : null;
    this.#setup = this.#recover(text);
    if (this.#setup !== null && (text !== null || this.hasRun)) this.#save(this.#setup, text);
  }

  /** Whether a node was ever started in this workspace. */
  get hasRun(): boolean {
    return existsSync(join(this.#files.lab, 'n1'));
  }

  get isKnown(): boolean {
    return this.#setup !== null;
  }

  /**
   * Throws if the lab's setup is unknown. Call it before the nodes' stores are opened, replaced or deleted.
   *
   * @throws JetlabError `lab-setup-unknown`
   */
  requireKnown(): void {
    if (this.isKnown) return;
    const { lab, setup } = this.#files;
    const damaged =
      readdirSync(dirname(lab))
        .filter((name) => /^jetlab\.db\.damaged-.*(?<!-wal|-shm)$/.test(name))
        .toSorted()
        .at(-1) ?? null;
    const nodes = nodesWithStore(lab);
    const stores = nodes.map((node) => inspectStore(join(lab, node, 'store')));
    const accounts = [...new Set(stores.flatMap((store) => store.accounts))].filter((name) => name !== LAB_ACCOUNT);
    const size = readLastShape(lab, nodes);
    const line = size === null ? null : JSON.stringify({ version: VERSION, size });
    throw workspaceError('lab-setup-unknown', { lab, file: basename(setup), line, accounts, damaged });
  }

  /** Returns one setting; `null` if the user has never set it. */
  read<K extends keyof LabSetup>(key: K): NonNullable<LabSetup[K]> | null {
    return this.#setup?.[key] ?? null;
  }

  /** Stores one setting, and writes it to disk before it returns. @throws JetlabError `lab-setup-unknown` */
  write<K extends keyof LabSetup>(key: K, value: NonNullable<z.input<typeof LabSetup>[K]>): void {
    this.requireKnown();
    const next = LabSetup.parse({ ...this.#setup, [key]: value });
    this.#save(next, null);
    this.#setup = next;
  }

  /** Writes setup.json if it does not exist yet, as at the first start of a lab whose settings are all defaults. */
  ensureSaved(): void {
    if (this.#setup !== null && !existsSync(this.#files.setup)) this.#save(this.#setup, null);
  }

  /** Recovers the setup from setup.json and its copy in the database; `null` if neither can be trusted. */
  #recover(text: string | null): LabSetup | null {
    const found = parseJson(Versioned, text)?.version ?? VERSION;
    if (found > VERSION) throw workspaceError('database-too-new', { path: this.#files.setup, found, known: VERSION });
    const file = parseJson(SetupFile, text);
    const copy = this.#readRows();
    if (text !== null && file !== null) {
      const { version: _, ...setup } = file;
      if (this.#rows.get(DIGEST_ROW) === digest(text)) return setup;
      this.#keepOverwritten(copy.valid, setup);
      // A value that the file lacks is taken from the database. Jetlab never removes a value from the file, so it must
      // have been deleted by hand.
      return { ...copy.valid, ...setup };
    }
    const knowsLab = [DIGEST_ROW, STARTED_ROW].some((row) => this.#rows.get(row) !== null);
    if (!(knowsLab && copy.isWhole) && (this.hasRun || text !== null)) return null;
    const restored = `from the database: ${summaryOf(copy.valid)}.`;
    if (text !== null) {
      const aside = damagedName(this.#files.setup, Date.now());
      copyFileSync(this.#files.setup, aside);
      this.notices.push(
        `lab/setup.json was damaged. Jetlab kept it as ${basename(aside)}, and restored it ${restored}`,
      );
    } else if (this.hasRun && this.#rows.get(DIGEST_ROW) !== null) {
      this.notices.push(`lab/setup.json was missing, so Jetlab restored it ${restored}`);
    }
    return copy.valid;
  }

  /**
   * If the database's values differ from those of setup.json, saves them to `setup.json.earlier`, because the file's
   * values will overwrite them.
   */
  #keepOverwritten(copy: LabSetup, file: LabSetup): void {
    const differing = KEYS.filter((key) => key in copy && key in file && !isDeepStrictEqual(copy[key], file[key]));
    if (differing.length === 0) return;
    const aside = `${this.#files.setup}.earlier`;
    replaceFile(aside, textOf(copy));
    this.notices.push(
      `lab/setup.json and the database differed in ${differing.join(', ')}. Jetlab uses the file: ${summaryOf({ ...copy, ...file })}. It kept the other values as ${basename(aside)}.`,
    );
  }

  #readRows(): { valid: LabSetup; isWhole: boolean } {
    const stored = KEYS.flatMap((key) => {
      const text = this.#rows.get(key);
      return text === null ? [] : [[key, parseJson<unknown>(LabSetup.shape[key], text)] as const];
    });
    const valid = stored.filter(([, value]) => value !== null);
    return { valid: Object.fromEntries(valid), isWhole: valid.length === stored.length };
  }

  /**
   * @param present the current text of setup.json, if it was just read. The file is not written if its text would not
   * change
   */
  #save(setup: LabSetup, present: string | null): void {
    const text = textOf(setup);
    if (text !== present) {
      mkdirSync(this.#files.lab, { recursive: true, mode: 0o700 });
      replaceFile(this.#files.setup, text, { flush: true });
    }
    const rows = KEYS.map((key) => [key, setup[key] === undefined ? null : JSON.stringify(setup[key])] as const);
    this.#writes.run(() => this.#rows.put({ ...Object.fromEntries(rows), [DIGEST_ROW]: digest(text) }), DIGEST_ROW);
  }
}

function summaryOf({ size = DEFAULT_SIZE, access }: LabSetup): string {
  return `${formatShape(size)}, and clients need ${(access?.mode ?? 'open') === 'open' ? 'no' : 'a'} login`;
}

function textOf(setup: LabSetup): string {
  return `${JSON.stringify({ version: VERSION, ...LabSetup.parse(setup) }, null, 2)}\n`;
}

/** The SHA-256 of a text, encoded as JSON like every value of the table. */
function digest(text: string): string {
  return JSON.stringify(createHash('sha256').update(text).digest('hex'));
}
