import { setTimeout as pause } from 'node:timers/promises';
import { z } from 'zod';
import { commandError } from '#basics/errors/command-errors.ts';
import { formatLength } from '#basics/text/elapsed.ts';
import { LONGEST_BOUND_MS } from '#broker/cluster/fault/model/fault-bound.ts';
import { FaultRecipe, type Injection } from '#broker/cluster/fault/model/fault.ts';
import { valueOf, waitFor, type Lab } from '#cli/lab.ts';
import { describeReadFault } from '#features/fault/model/fault-command.ts';
import { gapChart } from '../../model/gap-chart.ts';
import type { Call } from '../call.ts';
import { lossesByLimits, lossOfMemory } from '../losses.ts';
import { LOAD, loadSubjectOf, startLoad } from '../measure.ts';
import { trackWrites } from '../own-writes.ts';
import { saveChart } from '../save-chart.ts';
import { Millis, tool } from '../tool.ts';
import { unless } from '../unless.ts';
import { eventOf } from './history.ts';
import '#basics/errors/problem-texts.ts';

/** How long to wait for a proof, and for the lab to recover. */
const TIMEOUT_MS = 45_000;
/**
 * The fields of a fault recipe that are derived from the tool's arguments `kind` and `target`, and so are not offered
 * as options.
 */
const TARGETS = new Set(['kind', 'aim', 'aims', 'link', 'groups', 'hub', 'group', 'program']);

/**
 * Each kind of fault with its fields, generated from the contract: "link.latency(direction: both|forward|backward, ms,
 * …)".
 */
const KINDS = FaultRecipe.options.map(({ shape }) => {
  const kind = shape.kind.value;
  const fields = Object.entries<z.ZodType>(shape)
    .filter(([name]) => !TARGETS.has(name) && !(kind.startsWith('consumer.') && ['stream', 'consumer'].includes(name)))
    .map(([name, schema]) => {
      const own = schema instanceof z.ZodDefault ? schema.unwrap() : schema;
      return own instanceof z.ZodEnum ? `${name}: ${own.options.join('|')}` : name;
    });
  return { kind, words: fields.length > 0 ? `${kind}(${fields.join(', ')})` : [] };
});

const Input = z.strictObject({
  kind: z.enum(KINDS.map(({ kind }) => kind)),
  target: z
    .array(z.string())
    .default([])
    .describe(
      'node.*, storage.*, split.hub: n2, leader:STREAM, follower:STREAM or meta-leader. link.*: two nodes, or client:NODE, or around:NODE. split: groups such as n1 or "n2,n3". leader.step-down: STREAM or meta. consumer.*: STREAM/CONSUMER, which gets a client that does wrong. program.*: the name of a connected program',
    ),
  options: z
    .record(z.string(), z.union([z.string(), z.number()]))
    .default({})
    .describe(KINDS.flatMap(({ words }) => words).join(' ')),
  for: Millis.prefault('10s')
    .pipe(z.number().min(1_000, 'at least 1s').max(LONGEST_BOUND_MS, 'at most 10m'))
    .describe('how long it lasts; an election takes 4 to 9 s'),
  measure: z
    .string()
    .optional()
    .describe(
      `a stream: publish ${LOAD.rate} test messages a second to it meanwhile, and measure the time without acks`,
    ),
  picture: z.boolean().default(false).describe('with measure: also draw the gap for the user'),
  background: z.boolean().default(false).describe('return while the fault lasts, to use other tools meanwhile'),
});
type Input = z.output<typeof Input>;

export const fault = tool({
  name: 'fault',
  title: 'Break something for a while',
  description:
    'Sets a real fault in the lab, proves it, ends it after its time, and waits until the lab has recovered. Returns the proof and what followed: elections, lost quorums, and with measure how long publishing stopped. To test a program, prefer try_program.',
  input: Input,
  does: 'changes',
  async run(input, call) {
    const recipe = recipeOf(input);
    if (input.background && input.measure !== undefined)
      throw commandError('bad-input', { name: 'fault', issues: ['measure does not work with background'] });
    const lab = await call.lab();
    await agreeTo(recipe, input, lab, call);
    await using _ = input.measure === undefined ? null : await trackWrites(call, Infinity);
    await using load = input.measure === undefined ? null : await startLoad(lab, input.measure);
    // The host ends most faults after `input.for`, but never restarts a killed node. So this session also clears the
    // fault. A foreground fault is cleared later than `input.for`, so that its proof has time to arrive.
    const clearAfterMs = input.background ? input.for : Math.min(input.for + TIMEOUT_MS, LONGEST_BOUND_MS);
    const set = await call.session.setFault(
      { recipe, boundMs: input.for, confirm: await confirmOf(recipe, lab) },
      clearAfterMs,
    );
    const when = (fits: (now: Injection) => boolean) => stateOf(lab, set, fits);
    try {
      call.progress(`Set: ${set.title}`);
      // Wait for the proof, except for a background fault that targets a program. The proof of such a fault needs the
      // program's next message, and the assistant might not trigger that message until this call has returned.
      const { proof, endedAt } = await when(
        (now) => now.proof.state !== 'pending' || (input.background && 'program' in recipe),
      );
      if (input.background)
        return { id: set.id, title: set.title, proof, endsAt: endedAt ?? set.startedAt + input.for };
      if (endedAt === null)
        await Promise.race([pause(set.startedAt + input.for - Date.now(), null, { ref: false }), lab.lost]);
    } finally {
      if (!input.background || call.signal.aborted) await call.session.clearFaults([set]);
    }
    call.progress('Waiting for the lab to recover');
    const { title, proof, healed, startedAt, endedAt } = await when(
      (now) => now.endedAt !== null && now.healed?.state !== 'pending',
    );
    const run = await load?.finish();
    const { events } = await lab.host.call('timeline.range', { from: startedAt - 100, to: Date.now(), limit: 500 });
    const marks = [{ at: startedAt, label: title }, ...(endedAt === null ? [] : [{ at: endedAt, label: 'cleared' }])];
    return {
      title,
      lastedMs: endedAt && endedAt - startedAt,
      proof,
      recovered: healed,
      publishing: run && {
        longestGapMs: run.longestGapMs,
        acked: run.figures.acked,
        refused: run.figures.failed,
        withoutAnswer: run.figures.indeterminate,
        retries: run.figures.retries,
      },
      events: events
        .filter(({ kind }) => !kind.startsWith('load.'))
        .slice(0, 25)
        .map(eventOf),
      more: events.length > 26 ? 'history has the later events.' : undefined,
      picture:
        run && input.picture
          ? await saveChart(call, 'gap', gapChart(run, `${input.measure}: ${title}`, marks))
          : undefined,
    };
  },
});

function recipeOf({ kind, target, options }: Input): FaultRecipe {
  const known = Object.keys(FaultRecipe.options.find(({ shape }) => shape.kind.value === kind)?.shape ?? {});
  const strange = Object.keys(options).filter((name) => TARGETS.has(name) || !known.includes(name));
  const read = FaultRecipe.safeParse({ ...describeReadFault(kind, target, {}), ...options });
  if (read.success && strange.length === 0) return read.data;
  const issues = (read.error?.issues ?? []).map(({ path: [field], message }) =>
    TARGETS.has(String(field)) ? `target does not name what ${kind} needs` : `options.${String(field)}: ${message}`,
  );
  throw commandError('bad-input', {
    name: 'fault',
    issues: [...strange.map((name) => `${kind} has no option ${name}`), ...new Set(issues)],
  });
}

function deletesData({ kind }: FaultRecipe): boolean {
  return kind === 'storage.wipe' || kind === 'storage.damage' || kind === 'storage.roll-back';
}

/** Asks the user for consent once, for everything that the fault does to their data. */
async function agreeTo(recipe: FaultRecipe, { kind, target, measure, for: forMs }: Input, lab: Lab, call: Call) {
  const { host } = lab;
  const memory = await lossByRestart(recipe, lab, call);
  const isTheirs = async (name: string) => !call.session.owns(name, (await host.call('stream.get', { name })).created);
  // Estimate how many messages the load generator will publish for the measurement. It runs during the fault, and also
  // while Jetlab waits for the proof and the recovery.
  const count = Math.ceil((LOAD.rate * (forMs + 2 * TIMEOUT_MS)) / 1_000);
  const entries = measure === undefined ? [] : [{ stream: measure, subject: await loadSubjectOf(lab, measure) }];
  const displaced = await lossesByLimits(call, { entries, count, bytes: count * LOAD.size });
  const harms = [
    ...displaced.map((effect) => ['delete', effect] as const),
    memory !== null && (['delete', memory] as const),
    deletesData(recipe) && (['delete', 'It deletes or damages stored data of the node.'] as const),
    kind.startsWith('consumer.') &&
      'stream' in recipe &&
      (await isTheirs(recipe.stream)) &&
      (['delete', 'Its client takes messages of the consumer, and your workers may never get them.'] as const),
    measure !== undefined &&
      (await isTheirs(measure)) &&
      (['flood', `Jetlab publishes ${LOAD.rate} test messages a second to ${measure}. They stay there.`] as const),
  ].filter((item) => item !== false);
  const act = `set the fault ${[kind, ...target].join(' ')} for ${formatLength(forMs)}`;
  for (const [consentKind] of harms)
    call.agree({ kind: consentKind, act, effect: harms.map(([, effect]) => effect).join(' ') });
}

/** Returns a warning if the fault stops servers whose memory streams would lose their messages; otherwise `null`. */
async function lossByRestart(recipe: FaultRecipe, lab: Lab, call: Call): Promise<string | null> {
  const { kind } = recipe;
  if (kind === 'cluster.kill-all') return lossOfMemory(call, 'all');
  if (kind === 'cluster.rolling-restart') return lossOfMemory(call, 'any-one');
  if (kind === 'node.pause' || !/^(?:node|storage)\./.test(kind)) return null;
  const { nodes } = await valueOf(lab, 'lab.snapshot', null);
  const down = nodes.flatMap(({ name, state }) => (state.at === 'ready' ? [] : [name]));
  return lossOfMemory(call, [...down, ...(await nodesOf(recipe, lab))]);
}

/**
 * Returns the confirmation that the host requires for a fault that deletes stored data: the names of the affected
 * nodes. `undefined` for other faults.
 */
async function confirmOf(recipe: FaultRecipe, lab: Lab): Promise<string | undefined> {
  return deletesData(recipe) ? (await nodesOf(recipe, lab)).toSorted().join(' ') : undefined;
}

async function nodesOf(recipe: FaultRecipe, { host }: Lab): Promise<string[]> {
  const aims = 'aims' in recipe ? recipe.aims : 'aim' in recipe ? [recipe.aim] : [];
  const nodes = await Promise.all(aims.map((aim) => host.call('fault.nodeOf', { aim })));
  return nodes.map(({ node }) => node);
}

/**
 * Waits until the fault's state satisfies `fits`, and returns that state. After the timeout, returns the last known
 * state.
 */
async function stateOf(lab: Lab, set: Injection, fits: (now: Injection) => boolean): Promise<Injection> {
  let latest = set;
  const take = (all: Injection[]) => fits((latest = all.find(({ id }) => id === set.id) ?? latest));
  await unless(
    'not-ready-in-time',
    waitFor(lab, 'fault.injections', null, take, { what: 'The fault', withinMs: TIMEOUT_MS }),
  );
  return latest;
}
