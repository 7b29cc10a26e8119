import type { SEVERITIES } from '../document.ts';

export type LintSeverity = (typeof SEVERITIES)[number];

interface Rule {
  /** A title of two or three words, for use in lists. */
  title: string;
  why: string;
  severity: LintSeverity;
}

const rule =
  (severity: LintSeverity) =>
  (title: string, why: string): Rule => ({ title, why, severity });
const [error, warning, note] = [rule('error'), rule('warning'), rule('note')];

/** Every rule with its default severity. A design can change it: `lint: { overlap: warning }`. */
export const LINT_RULES = {
  overlap: error(
    'Overlap',
    'A subject can belong to only one stream. The server refuses a stream whose subjects overlap with another stream (10065).',
  ),
  'critical-not-stored': error(
    'Critical, no stream',
    'No stream stores this message. Only subscribers that are connected at that moment get it.',
  ),
  'critical-over-core': warning(
    'Critical, no consumer',
    'A core subscriber gets only what is published while it is connected, even if a stream stores the message. A consumer keeps its place.',
  ),
  'tolerant-stored': warning(
    'Tolerant, stored',
    'If you can afford to lose a message, you do not need to store it. Each replica writes it, and it uses up the limits of the stream.',
  ),
  'keep-differs': warning(
    'Other retention',
    'A stream has one max_age for all its subjects. A shorter one deletes messages that are needed, and a much longer one fills the disks.',
  ),
  'age-without-unit': warning(
    'Age without a unit',
    'A number without a unit is read as nanoseconds. A time in milliseconds or seconds then deletes each message almost at once.',
  ),
  'wait-without-unit': warning(
    'Wait without a unit',
    'A number without a unit is read as nanoseconds. The server then repeats each message, or deletes the consumer, almost at once.',
  ),
  'filter-matches-nothing': warning(
    'Filter matches nothing',
    'The server accepts a filter that matches no subject of the stream, and does not warn you. The consumer then never gets a message.',
  ),
  'unknown-stream': error(
    'No such stream',
    'A consumer needs its stream. Without the stream the server refuses the consumer (10059).',
  ),
  'unknown-use': warning(
    'No such consumer or bucket',
    'The service lists a consumer or a bucket that is not in the design, so no line is drawn for it.',
  ),
  'unknown-in-handler': error(
    'Handler without its subject',
    'A handler names an input or an output that is not in the design, so the flow ends there.',
  ),
  'request-in-stream': error(
    'Request in a stream',
    'A stream acks each message that has a reply subject. The caller takes that ack for the reply, unless the stream has no_ack.',
  ),
  'request-unanswered': error('Nobody answers', 'A request without a subscriber fails at once with "no responders".'),
  'endless-loop': warning(
    'Endless loop',
    'Each message in the loop causes at least one more, so the traffic never ends. Give one of its outputs a share.',
  ),
  'work-queue-filters': error(
    'Work queue shared',
    'In a work queue each message goes to one consumer. The server refuses filters that overlap (10100), and a second consumer without a filter (10099).',
  ),
  'interest-without-consumers': warning(
    'Nobody interested',
    'A stream with interest retention acks a message that no consumer needs, and deletes it at once.',
  ),
  'schedule-expires': warning(
    'Schedule expires',
    'A schedule is a stored message. When max_age removes it, it never fires, and nobody gets an error.',
  ),
  'schedule-acked': warning(
    'Schedule acked',
    'A consumer gets the schedule itself. If it acks that, a work queue or an interest stream removes the schedule, which never fires.',
  ),
  'schedule-no-interest': warning(
    'Schedule without consumer',
    'An interest stream acks a schedule that no consumer gets, and removes it at once.',
  ),
  'schedule-overwritten': warning(
    'Schedule overwritten',
    'A plain message on the subject of a schedule ends that schedule.',
  ),
  'single-token': warning(
    'Single token',
    'With only one token you cannot filter, permit or move a part of these messages later.',
  ),
  'generic-top': note(
    'Generic top level',
    'Streams and permissions usually start with the first token. Use a word that names the domain, not a general one.',
  ),
  'too-shallow': note(
    'Too shallow',
    'With few tokens you cannot separate these subjects by wildcards later, unless you rename them.',
  ),
  'too-deep': warning(
    'Too deep',
    'The server compares every token of every message, and long subjects are hard to read. Put details into the payload.',
  ),
  'placeholder-first': note(
    'Placeholder first',
    'If a placeholder comes before the literal, the server must check every value of the placeholder. Put the literal first.',
  ),
  'mixed-case': warning(
    'Mixed case',
    'Subjects are case-sensitive. Orders and orders are different, and a subscriber gets only one of them.',
  ),
  'mixed-plural': warning('Plural and singular', 'People confuse order and orders. Use only one of them.'),
  'mixed-separator': note(
    'Mixed separators',
    'Use one separator between words everywhere. Two different ones cause mistakes.',
  ),
  synonyms: note('Synonyms', 'If one thing has two names, each subscriber gets only a part of its messages.'),
  'same-pattern': warning(
    'Same to the server',
    'The server sees a wildcard for each placeholder. A filter or a permission cannot separate these subjects.',
  ),
  reserved: error('Reserved space', 'The server and its clients use subjects that begin with $, _INBOX or _R_.'),
  'name-refused': error('Refused name', 'The server refuses this subject or name.'),
  'config-refused': error('Refused configuration', 'The server refuses this configuration of the stream or consumer.'),
  'over-limit': error(
    'Over a limit',
    'The lab has a limit of the account or the servers that refuses this, as production would.',
  ),
  'environment-unused': error(
    'Environment value unused',
    'No apply uses these values, so that environment would get the common ones.',
  ),
  'partial-wildcard': error(
    'Partial wildcard',
    'A wildcard or placeholder must be a whole token. a.b* is a literal and matches only itself.',
  ),
  'unknown-placeholder': note(
    'Undescribed placeholder',
    'Without a type nobody knows which values are allowed, and Jetlab cannot create samples.',
  ),
  'many-subjects': note(
    'Many subjects',
    'A stream keeps every different subject in memory. The server lists subjects in pages of 100,000.',
  ),
  'consumer-not-durable': warning(
    'Not durable',
    'A name alone does not make a consumer durable. Without durable_name or inactive_threshold, the server deletes it after 5 s without a reader.',
  ),
  'no-dead-letters': warning(
    'No dead letters',
    'After max_deliver the server stops delivering a message, and reports it in one advisory. If no stream keeps the advisory, nobody notices. In a work queue the message stays until a limit or somebody deletes it.',
  ),
  'permission-denies': error(
    'Denied by its role',
    'The service publishes or receives messages that its role does not permit.',
  ),
  'permission-allows-all': warning(
    'Permits everything',
    'A role without a list of allowed subjects, or with >, reaches every subject: those of other tenants, and the JetStream API.',
  ),
  'permission-one-ack-form': note(
    'One form of acks',
    'A server with the feature flag js_ack_fc_v2 puts a domain and an account before the stream in the subjects of acks and flow control. It refuses the acks of a role that allows only the older form.',
  ),
  'placeholder-values': warning(
    'Values do not fit',
    'Jetlab uses the values of a placeholder to match streams and to generate code. They must fit its type.',
  ),
  'mapping-refused': error('Mapping refused', 'The server refuses a configuration with this mapping.'),
  'mapping-loops': warning(
    'Mappings in a circle',
    'The server maps a message only once. These mappings form a circle, so they only exchange subjects. This is usually a mistake.',
  ),
  'mapping-drops': warning(
    'Mapping drops',
    'If a subject is one of its own destinations and the weights are less than 100 percent, the server drops the rest of the messages.',
  ),
  'mapping-overlaps': warning(
    'Mappings overlap',
    'If several mappings match a subject, the server uses one of them. You cannot know which one.',
  ),
  'payload-too-large': error(
    'Payload too large',
    'The server closes the connection of a client that publishes more than max_payload; a stream refuses more than max_msg_size (10054).',
  ),
  'house-form': error('House rules: form', 'Your team has agreed which tokens a subject has, and in which order.'),
  'house-version': error('House rules: version', 'Your team has agreed where a subject has its version.'),
  'house-case': error('House rules: case', 'Your team has agreed on the letter case of tokens and placeholders.'),
  'house-words': error('House rules: words', 'Your team has agreed on one word for each thing.'),
} satisfies Record<string, Rule>;

export type LintRuleId = keyof typeof LINT_RULES;
