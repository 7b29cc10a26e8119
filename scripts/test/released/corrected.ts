/** A change to a test of the release. The rest of that test still runs. */
interface Correction {
  /** The path of the test in the released commit. */
  file: string;
  was: string;
  now: string;
  /** Set if `was` may stand in the file several times. */
  isEverywhere?: true;
  /** Why the released text is wrong now. */
  reason: string;
}

const READ_ONLY = 'Every connection starts read-only.';
const SIDE_LOSS = 'A loss that is not the purpose of a command needs --confirm.';
const MEMORY = 'A restart keeps the streams in memory.';

const pathOf = (name: string): string => `src-main/${name}.server.test.ts`;

/** Allows changes through contexts, after the text `was`. */
function allowing(name: string, was: string, cli: string, contexts: string): Correction {
  const now = `${was}\nfor (const name of ${contexts}) await ${cli}.json('connection', 'allow', name);`;
  return { file: pathOf(name), was, now, reason: READ_ONLY };
}

/** Leaves out a test that is about the former behaviour as a whole. */
function without(name: string, title: string, reason: string): Correction {
  return { file: pathOf(name), was: `'${title}',`, now: `'${title}', { skip: true },`, reason };
}

/** Every difference between the release and the present build that its tests see. Any other is a break: mend it. */
export const CORRECTED: readonly Correction[] = [
  allowing('cli/closed-pipe', "'noack.json'), JSON.stringify(context));", 'lab.cli', "['noack']"),
  allowing('features/connection/cli/connection', 'JSON.stringify(entries));', 'cli', "['shop']"),
  allowing(
    'features/diagnosis/cli/denied-remedies',
    'vi.unstubAllEnvs();',
    'cli',
    "[...DENIED.map(userOf), 'no_ack', 'replies']",
  ),
  allowing('features/diagnosis/cli/limits-and-logins', 'vi.unstubAllEnvs();', 'cli', "['app', 'sized', 'booked']"),
  allowing('features/health/cli/audit-logins', 'vi.unstubAllEnvs();', 'cli', "['app']"),
  {
    file: pathOf('features/connection/cli/connection'),
    was: '+selected$',
    now: '+changes .+, selected$',
    reason: READ_ONLY,
  },
  {
    file: pathOf('features/connection/cli/other-clusters'),
    was: String.raw`--force --context=app\n`,
    now: '--force --context=app --server ',
    reason: 'NATS_URL overrides a context, so a printed command names its servers too.',
  },
  ...["'r1-kill'", "'graceful-stop'"].map((was): Correction => ({
    file: pathOf('features/project/cli/during'),
    was,
    now: `${was}, '--confirm', 'stop'`,
    isEverywhere: true,
    reason: SIDE_LOSS,
  })),
  ...[
    'a terminal asks before a deletion for good, and a script goes on',
    'a comparison and an import ask before they delete keys',
    'load and pub ask if they can push messages out of a stream',
  ].map((title) => without('cli/confirm-loss', title, SIDE_LOSS)),
  ...[
    'saving a state asks if the stop empties a stream in memory',
    'every command that restarts the servers asks first',
    'a single server needs no meta leader, and a stop deletes its streams in memory',
  ].map((title) => without('cli/confirm-loss', title, MEMORY)),
  without(
    'features/project/cli/keeps-data',
    '`up --apply` does not ask about a stream in memory that it has just deleted',
    MEMORY,
  ),
  { file: pathOf('cli/bad-days'), was: String.raw`.*Gone: CARTS\./s`, now: '/s', reason: MEMORY },
  without(
    'cli/large-files',
    'an export that fails halfway leaves no partial file, and keeps the earlier one',
    'An output file replaces only a file of its own kind.',
  ),
];
