import { tokenOf } from '#basics/subject/tokens.ts';
import { formatBytes } from '#basics/text/bytes.ts';
import { formatCount } from '#basics/text/count.ts';
import type { Placeholder, PlannedStream, PlannedSubject } from '../document.ts';
import { addPlaceholder } from '../edit/add-placeholder.ts';
import type { Coverage } from '../match/coverage.ts';
import { checkPlannedSubject } from '../tokens.ts';
import { declare, leaveOutTolerant, widenStream } from './fixes.ts';
import type { USUAL_LIMITS } from './limits.ts';
import type { Fix, RuleResult } from './violation.ts';

export interface SubjectContext {
  coverage: Coverage;
  placeholders: ReadonlyMap<string, Placeholder>;
  streams: ReadonlyMap<string, PlannedStream>;
  limits: typeof USUAL_LIMITS;
}

const GENERIC = new Set(
  'app application data event events message messages msg msgs subject topic queue stream test tmp misc common general default service services system api'.split(
    ' ',
  ),
);
const RESERVED = /^(?:\$|_INBOX(?:\.|$)|_R_(?:\.|$))/;
/** Namespaces that users store or subscribe to on purpose: key-value buckets, object stores, advisories. */
const ALLOWED_RESERVED = /^\$(?:KV|O|JS\.EVENT|SYS\.ACCOUNT|SRV)\./;

/** Runs the lint rules that concern a single planned subject. */
export function checkSubjectPlan(planned: PlannedSubject, context: SubjectContext): RuleResult[] {
  const { subject } = planned;
  const reported: RuleResult[] = [];
  const notify = (rule: RuleResult['rule'], text: string, fixes: Fix[] = []): void => {
    reported.push({ rule, target: { is: 'subject', subject }, text, fixes });
  };
  const [fault] = checkPlannedSubject(subject);
  if (fault !== undefined) {
    notify('name-refused', `${subject}: ${fault}`);
    return reported;
  }
  const tokens = subject.split('.');
  checkTokens(planned, tokens, context, notify);
  checkDurability(planned, context, notify);
  checkSize(planned, context, notify);
  return reported;
}

type Report = (rule: RuleResult['rule'], text: string, fixes?: Fix[]) => void;

function checkTokens(
  planned: PlannedSubject,
  tokens: readonly string[],
  context: SubjectContext,
  describe: Report,
): void {
  const { subject } = planned;
  if (RESERVED.test(subject) && !ALLOWED_RESERVED.test(subject)) {
    const isUsed = /^(?:_|\$(?:SYS|JSC?|NRG|MQTT)(?:\.|$))/.test(subject);
    const start = isUsed
      ? `${tokens[0] ?? ''}, which the server and its clients use`
      : '$, which NATS reserves by convention';
    describe('reserved', `${subject} begins with ${start}.`);
  }
  for (const [at, text] of tokens.entries()) {
    const token = tokenOf(text);
    if (token.is === 'literal' && text.length > 1 && /[*>]|\{[^{}]*\}/.test(text)) {
      describe('partial-wildcard', `The server reads token ${at + 1} of ${subject}, ${text}, as a literal.`);
    } else if (token.is === 'literal' && /[{}]/.test(text)) {
      describe(
        'partial-wildcard',
        `Token ${at + 1} of ${subject}, ${text}, is no placeholder. That would be a name in braces, such as {id}.`,
      );
    } else if (token.is === 'placeholder' && !context.placeholders.has(token.name)) {
      describe('unknown-placeholder', `${text} in ${subject} has no type.`, [
        {
          title: `Describe ${text}`,
          safe: true,
          change: (design) => ({ title: `Describe ${text}`, steps: addPlaceholder(design, text) }),
        },
      ]);
    }
  }
  if (tokens.length === 1) describe('single-token', `${subject} has only one token.`);
  else if (tokens.length < context.limits.min_tokens) {
    describe(
      'too-shallow',
      `${subject} has ${tokens.length} tokens. The design asks for at least ${context.limits.min_tokens}.`,
    );
  }
  if (tokens.length > context.limits.max_tokens) {
    describe(
      'too-deep',
      `${subject} has ${tokens.length} tokens. The design allows at most ${context.limits.max_tokens}.`,
    );
  }
}

function checkDurability(planned: PlannedSubject, context: SubjectContext, describe: Report): void {
  const { subject, durability } = planned;
  // No stream may store a request, whatever it declares. `checkRequests` says that.
  if (durability === undefined || planned.kind === 'request') return;
  const captures = context.coverage.capturesOf(subject);
  if (durability === 'loss-critical') {
    const [part] = captures;
    // Here, report only subjects that are partly stored. `checkStorage` reports the subjects that no stream stores,
    // grouped by branch.
    if (part === undefined || context.coverage.isStored(subject)) return;
    describe('critical-not-stored', `${subject} is loss-critical, but ${part.stream} stores only some of its values.`, [
      widenStream(part.stream, subject),
      declare([subject], 'loss-tolerant'),
    ]);
    return;
  }
  // Do not report a loss-tolerant subject that declares a retention (`keep`), because it is stored on purpose.
  if (planned.keep !== undefined) return;
  for (const { stream } of captures) {
    describe(
      'tolerant-stored',
      `${subject} is loss-tolerant but ${stream} stores it${costOf(planned, context.streams.get(stream))}.`,
      [leaveOutTolerant(stream), declare([subject], 'loss-critical')],
    );
  }
}

function checkSize(planned: PlannedSubject, context: SubjectContext, describe: Report): void {
  const { subject, size } = planned;
  if (size === undefined) return;
  if (size > context.limits.max_payload) {
    describe(
      'payload-too-large',
      `${subject} has messages of ${formatBytes(size)}. The server allows at most ${formatBytes(context.limits.max_payload)}.`,
    );
    return;
  }
  if (size < 1) return;
  for (const { stream } of context.coverage.capturesOf(subject)) {
    const max = Number(context.streams.get(stream)?.['max_msg_size'] ?? -1);
    if (max > 0 && size > max) {
      describe(
        'payload-too-large',
        `${subject} has messages of ${formatBytes(size)}. ${stream} allows at most ${formatBytes(max)} (10054).`,
      );
    }
  }
}

/**
 * Formats the storage cost of a subject, such as ": 31 GB/day on three replicas". Empty if its rate or size is unknown.
 */
function costOf(planned: PlannedSubject, stream: PlannedStream | undefined): string {
  if (planned.rate === undefined || planned.size === undefined) return '';
  const replicas = Math.max(1, Number(stream?.['num_replicas'] ?? 1));
  const bytes = planned.rate * planned.size * 86_400 * replicas;
  return `: ${formatBytes(bytes)}/day on ${replicas === 1 ? 'one replica' : `${formatCount(replicas)} replicas`}`;
}

/** Whether the token is too generic to name a domain as the first token of a subject. */
export function isGenericTop(token: string): boolean {
  return GENERIC.has(token.toLowerCase());
}
