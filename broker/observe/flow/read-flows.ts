import { BRIEF_MS, Turns } from '#basics/node/wait/turns.ts';
import { subjectsCollide } from '#basics/subject/subject.ts';
import { formatFew } from '#basics/text/count.ts';
import { PLAY_ACCOUNT } from '#broker/cluster/access/model/play-account.ts';
import { missingUntil, type CallLog } from '../call/call-log.ts';
import { isProblem } from '../call/model/call.ts';
import { kindOf } from '../call/operations.ts';
import { levelOf, targetOf } from '../call/query/describe-call.ts';
import { visitInTurns } from '../call/query/in-turns.ts';
import type { CallRecord, Client } from '../call/record.ts';
import { isInput, isPublish, Snapshot } from '../trace/snapshot.ts';
import { Ties } from '../trace/ties.ts';
import { describeConsumers, describeInput, type InputCalls } from './inputs.ts';
import type { FlowQuery, ProgramFlows, SeenInput, SeenProgram } from './model/flows.ts';
import { describeOutput } from './outputs.ts';
import { MAX_NAMES, Patterns } from './patterns.ts';
import { mostAtOnce, serviceNamesOf } from './service-names.ts';
import { slowestWay } from './slowest-way.ts';

/** The calls of the log that make lines, and the connections that they are of. */
interface Sorted {
  clients: Set<Client>;
  /** Messages that programs have sent or got. */
  messages: CallRecord[];
  /** Pulls and deliveries of consumers, and the subscriptions to their pushes. */
  reads: CallRecord[];
  /** Subscriptions, watches and gets. */
  others: CallRecord[];
  errors: Map<Client, number>;
  /** The programs of other accounts. */
  strangers: Set<string>;
}

/** Sums up the call log as services with inputs, and the outputs that these cause. */
export async function readFlows(log: CallLog, query: FlowQuery): Promise<ProgramFlows> {
  const ties = new Ties(await Snapshot.of(log, query.facts));
  const sorted = await sortCalls(log, query);
  const names = serviceNamesOf(
    [...sorted.clients],
    sorted.reads.filter(({ isDelivery }) => isDelivery),
    query.services,
  );
  const serviceOf = ({ client }: CallRecord): string => names.get(client) ?? client.program;

  const patterns = new Patterns(query.patterns);
  await visitInTurns(sorted.messages, (call) => {
    if (bucketOf(call) === null) patterns.add(call.subject, `${serviceOf(call)} ${isInput(call)}`);
  });
  patterns.close();
  const groups = new Map<string, InputCalls & { isInput: boolean }>();
  const keyOf = (call: CallRecord, name = bucketOf(call) ?? patterns.of(call.subject)): string =>
    `${isInput(call)} ${name} ${serviceOf(call)}`;
  await visitInTurns(sorted.messages, (call) => {
    const input = bucketOf(call) ?? patterns.of(call.subject);
    const key = keyOf(call, input);
    const group = groups.get(key) ?? {
      service: serviceOf(call),
      input,
      isBucket: bucketOf(call) !== null,
      isInput: isInput(call),
      calls: [],
    };
    groups.set(key, group).get(key)?.calls.push(call);
  });

  const turns = new Turns(BRIEF_MS);
  const inputs = [...groups.values()].filter((group) => group.isInput);
  const outputs: ReturnType<typeof describeOutput> = [];
  for (const group of groups.values()) {
    if (!group.isInput)
      outputs.push(...describeOutput({ ...group, target: group.input }, (call) => groups.get(keyOf(call)), ties));
    if (turns.isDue) await turns.give();
  }

  const [reads, others] = [Map.groupBy(sorted.reads, serviceOf), Map.groupBy(sorted.others, serviceOf)];
  const programs: SeenProgram[] = [];
  for (const [name, clients] of Map.groupBy(sorted.clients, (client) => names.get(client) ?? '')) {
    const own = others.get(name) ?? [];
    const subscriptions = own.filter(({ operation }) => operation === 'subscribe');
    const got = inputs
      .filter(({ service }) => service === name)
      .map((group) => describeInput(group, subscriptions, ties.snapshot.now));
    const readers = clients.filter((client) => ties.snapshot.activities.get(client)?.inputs.length);
    programs.push({
      name,
      callers: [...new Set(clients.map(({ program }) => program))],
      instances: mostAtOnce(readers.length > 0 ? readers : clients),
      isConnected: clients.some(({ closedAt }) => closedAt === null),
      errors: clients.reduce((sum, client) => sum + (sorted.errors.get(client) ?? 0), 0),
      consumers: describeConsumers(reads.get(name) ?? [], ties),
      inputs: [...got, ...(await silentInputs(own, got))],
      outputs: outputs.flatMap(({ service, output }) => (service === name ? output : [])),
      gets: [...new Set(own.flatMap((call) => (call.operation.startsWith('get') ? (bucketOf(call) ?? []) : [])))],
    });
    if (turns.isDue) await turns.give();
  }

  const bySubject = Map.groupBy(
    [...groups.values()].filter(({ isBucket }) => !isBucket),
    ({ input }) => input,
  );
  return {
    programs: programs.filter(
      (own) => own.isConnected || own.inputs.length + own.outputs.length + own.consumers.length > 0,
    ),
    patterns: [...bySubject].map(([pattern, [first]]) => {
      const calls = first?.calls ?? [];
      const size = Math.round(calls.reduce((sum, call) => sum + call.size, 0) / calls.length);
      return { pattern, wildcards: patterns.wildcardsOf(pattern), size };
    }),
    way: slowestWay(inputs, serviceOf, ties),
    unchecked: uncheckedIn(log, sorted, query.since),
  };
}

async function sortCalls(log: CallLog, { account, since }: FlowQuery): Promise<Sorted> {
  const sorted: Sorted = {
    clients: new Set(),
    messages: [],
    reads: [],
    others: [],
    errors: new Map(),
    strangers: new Set(),
  };
  await visitInTurns(log.calls, (call) => {
    const { client, operation, consumer, isFolded } = call;
    // What a program has subscribed to counts for as long as it is connected.
    const lasts = operation === 'connect' || operation === 'subscribe' || operation.startsWith('watch');
    if (client.isOwn || client.account === PLAY_ACCOUNT || (lasts ? (client.closedAt ?? Infinity) : call.at) < since)
      return;
    if ((client.account ?? account) !== account) return void sorted.strangers.add(client.program);
    sorted.clients.add(client);
    if (!isFolded && isProblem(levelOf(call))) sorted.errors.set(client, (sorted.errors.get(client) ?? 0) + 1);

    const isOfBucket = bucketOf(call) !== null;
    const isRead = call.isDelivery || operation === 'pull' || operation === 'subscribe';
    if (consumer !== null && isRead && !/^(?:KV|OBJ)_/.test(consumer.stream)) sorted.reads.push(call);
    if (isFolded) return;
    if (operation === 'subscribe' ? consumer === null : /^(?:watch|get) /.test(operation) && isOfBucket)
      sorted.others.push(call);
    else if (
      (isInput(call) || (isPublish(call) && operation !== 'reply')) &&
      (isOfBucket || call.isDelivery || !isReserved(call.subject))
    )
      sorted.messages.push(call);
  });
  return sorted;
}

/** The stream of the bucket that a call is about; `null` for any other call. */
function bucketOf(call: CallRecord): string | null {
  const kind = kindOf(call.operation);
  if (kind !== 'kv' && kind !== 'object')
    return call.isDelivery && /^(?:KV|OBJ)_/.test(call.stream ?? '') ? call.stream : null;
  return `${kind === 'kv' ? 'KV' : 'OBJ'}_${targetOf(call)[0].split('/', 1)[0]}`;
}

function isReserved(subject: string): boolean {
  return /^(?:\$|_INBOX|_R_)/.test(subject);
}

/** The subscriptions and watches on which nothing has come. */
async function silentInputs(calls: readonly CallRecord[], got: readonly SeenInput[]): Promise<SeenInput[]> {
  const silent = new Map<string, SeenInput>();
  const patternOf = await joinSubscriptions(calls.filter(({ operation }) => operation === 'subscribe'));
  await visitInTurns(calls, (call) => {
    const { operation, subject, outcome, rare, client } = call;
    const bucket = operation.startsWith('watch') ? bucketOf(call) : null;
    // A subscription that a program has ended without a message was an inbox, or a try.
    const isKept =
      outcome === 'subscribed' || (outcome === 'unsubscribed' && client.closedAt !== null && call.count === 0);
    const own =
      bucket ?? (operation === 'subscribe' && isKept && !isReserved(subject) && subject !== '>' ? subject : null);
    if (own === null || got.some((other) => subjectsCollide(other.input, own))) return;
    const input = bucket ?? patternOf(own);
    const none = { count: 0, failed: 0, perSecond: 0, inProgramMs: null, aloneMs: null, atOnce: 0 };
    silent.set(input, {
      input,
      isBucket: bucket !== null,
      consumers: [],
      overCore: bucket === null ? { queue: rare?.name ?? null } : null,
      ...none,
    });
  });
  return [...silent.values()];
}

/** A program with very many subscriptions has one for each id, such as a user. Returns the pattern of each subject. */
async function joinSubscriptions(calls: readonly CallRecord[]): Promise<(subject: string) => string> {
  if (calls.length <= MAX_NAMES) return (subject) => subject;
  const patterns = new Patterns([]);
  const headOf = (subject: string) => (subject.endsWith('.>') ? subject.slice(0, -2) : subject);
  await visitInTurns(calls, ({ subject }) => patterns.add(headOf(subject), ''));
  return (subject) => patterns.of(headOf(subject)) + subject.slice(headOf(subject).length);
}

function uncheckedIn(log: CallLog, { clients, strangers }: Sorted, since: number): string[] {
  const named = (isMeant: (client: Client) => unknown): string[] => [
    ...new Set([...clients].filter(isMeant).map(({ program }) => program)),
  ];
  const lacksSome = (client: Client): boolean => {
    const memory = log.programOf(client);
    return memory !== undefined && missingUntil(memory) > since;
  };
  const sentence = (names: string[], text: (few: string) => string) =>
    names.length === 0 ? [] : text(formatFew(names));
  return [
    sentence(
      named(({ unreadable }) => unreadable),
      (few) => `Jetlab cannot read the calls of ${few}.`,
    ),
    sentence(named(lacksSome), (few) => `The call log lacks some calls of ${few}.`),
    sentence([...strangers], (few) => `Programs in other accounts are left out: ${few}.`),
  ].flat();
}
