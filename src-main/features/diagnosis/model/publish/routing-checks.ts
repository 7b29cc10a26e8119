import { notChecked, ruledOut } from '#basics/check/check-result.ts';
import { formatCountOf, formatPercent } from '#basics/text/count.ts';
import { plainName } from '#basics/text/plain-name.ts';
import type { StreamActivity } from '#broker/observe/call/model/activity.ts';
import { describeDroppedSubjects } from '../dropped-subjects.ts';
import type { Remedy } from '../finding.ts';
import { action, advice, ago, command } from '../format.ts';
import { lateQuorum } from '../late-quorum.ts';
import {
  isAway,
  noLeaderFor,
  noQuorumHere,
  quorumOf,
  reviveAll,
  sinceSilent,
  START_SERVERS,
  states,
} from '../replicas.ts';
import { ACK_AS_ANSWER } from '../risks.ts';
import type { Cause, Rule } from '../rule.ts';
import { strandedCause } from '../stranded.ts';
import { undoRemedy } from '../undo-snapshot.ts';
import type { PublishCase, TakenCase } from './case.ts';
import { refusedWith } from './facts.ts';

/* The rules in this file find problems with the routing of the message. */

export const denied: Rule<PublishCase> = {
  code: 'publish.denied',
  // The log is about one user, so it must not hide what the stream does with a message.
  role: 'partial',
  judge({ denied: all, subject, now }) {
    if (all === null)
      return notChecked(
        'Whether the publisher may publish to it',
        'Jetlab has not read the logs of the servers, which would say “Publish Violation”. It reads only those of the lab',
      );
    const denial = all.findLast((item) => item.operation === 'publish' && item.subject === subject);
    if (denial === undefined)
      return ruledOut('The recent logs show no denied publish on it.', { 'Publish Violation': 0 });
    const { user, node, at } = denial;
    return {
      severity: 'critical',
      cause: `${user === null ? 'A client' : `The user ${user}`} may not publish to ${subject}.`,
      since: null,
      evidence: [{ label: `log of ${node}`, value: `Publish Violation, ${ago(at, now)}` }],
      effect: 'The server drops the messages of this user.',
      ways: [
        advice('Allow the subject in the permissions of this user'),
        command('Read the log', 'logs', node, '--level', 'ERR'),
      ],
    };
  },
};

/** Finds an account mapping that changes the subject before a stream sees the message. */
export const mapped: Rule<PublishCase> = {
  code: 'publish.mapped',
  role: 'partial',
  isFor: ({ unanswered }) => unanswered === undefined,
  judge({ mapped: targets, subject }) {
    if (targets === null)
      return notChecked('Whether a mapping of the account moves it', 'Jetlab reads only the mappings of the lab');
    const moved = targets.filter((target) => target.subject !== subject);
    const lost = moved.filter(({ stream }) => stream === null);
    const [first] = [...lost, ...moved];
    if (first === undefined) return ruledOut('No mapping moves it.', { 'Arrives as': subject });
    const share = first.share === 100 ? 'moves' : `moves ${formatPercent(first.share)} of`;
    const to = first.subject === null ? 'nowhere: they are dropped' : first.subject;
    return {
      severity: lost.length > 0 ? 'critical' : 'info',
      cause: `A mapping of the account ${share} the messages on ${subject} to ${to}${
        first.stream !== null
          ? `, which ${first.stream} stores`
          : first.subject === null
            ? ''
            : ', which no stream takes'
      }.`,
      since: null,
      evidence: targets.map((target) => ({
        label: target.subject ?? 'dropped',
        value: `${formatPercent(target.share)}, ${target.stream ?? 'no stream'}`,
      })),
      effect: `These messages do not arrive as ${subject}.`,
      ways: [
        advice(
          'If that is not intended, change the mapping in the design of the account, or publish to another subject',
        ),
      ],
    };
  },
};

export const mirror: Rule<PublishCase> = {
  code: 'publish.mirror',
  judge({ mirror: found, subject, stream }) {
    // Skip the rule if the subject equals the mirror's name but another stream captures it: that is a coincidence.
    if (found === null || (found.name === subject && stream !== null && stream.config.name !== found.name)) return null;
    return {
      severity: 'critical',
      cause: `${found.name} is a mirror of ${found.origin}, so you cannot publish to it.`,
      since: null,
      evidence: [{ label: 'mirror', value: found.origin }],
      effect: 'It gets only what its origin stores.',
      ways: [
        advice(`Publish to a subject of ${found.origin}${found.name === subject ? '' : ', and expect that stream'}`),
      ],
    };
  },
};

/** Says that the rules about the stream cannot run, because the login may not read it. */
export const unread: Rule<PublishCase> = {
  code: 'stream.not-permitted',
  judge({ unread: denied, subject }) {
    if (denied === undefined) return null;
    return {
      severity: 'info',
      cause: `Whether the message is stored was not checked, because this login may not publish to ${denied.request}.`,
      evidence: denied.stream === null ? [] : [{ label: `Stream for ${subject}`, value: denied.stream }],
      effect: 'The stream may be full, sealed or down. Only the ack of a publish tells.',
      ways: [advice(`Ask with a login that may publish to ${denied.request}`)],
    };
  },
};

/** Says that the rules about the stream cannot run, because no server has named it. */
export const unanswered: Rule<PublishCase> = {
  code: 'publish.unanswered',
  area: 'servers',
  judge({ unanswered: said, subject }) {
    if (said === undefined) return null;
    return {
      severity: 'warning',
      cause: `Whether the message is stored is unknown: the servers did not say which stream takes ${subject}.`,
      evidence: [{ label: 'Answer', value: said }],
      effect:
        'Only the meta leader tells that. There may be none, or it is busy, or the server that Jetlab asked is cut off from it. A stream with a leader still stores what reaches it.',
      ways: [advice('Ask through another server'), START_SERVERS],
    };
  },
};

export const noStream: Rule<PublishCase> = {
  code: 'publish.no-stream',
  isFor: ({ mapped: targets, subject }) => targets?.every((target) => target.subject === subject) ?? true,
  judge({
    subject,
    stream,
    edges,
    nearest,
    receivers,
    mapped: targets,
    isNameTaken = false,
    deleted,
    now,
    headers,
    meant,
    calls,
  }) {
    const taker = (stream ?? edges[0]?.stream)?.config;
    if (taker !== undefined) return ruledOut('A stream takes the subject.', { stream: taker.name });
    if (meant !== undefined && !deleted) return lacksSubject(meant, calls?.updatedBy ?? null, now);
    const near = nearest.map((item) => `${item.stream} takes ${item.subject}`).join(', ');
    const [first] = nearest;
    // Jetlab knows the edges and mappings only if the target is the lab.
    const isLab = targets !== null;
    const expected = headers['Nats-Expected-Stream'];
    const create = expected
      ? advice(`The publisher expects ${expected}, so add the subject to a stream of that name`)
      : createFor(subject, isNameTaken);
    const risk = receivers === 0 ? '' : `. ${ACK_AS_ANSWER}`;
    return {
      severity: 'critical',
      cause: `No stream ${isLab ? '' : 'of this account and domain '}takes ${subject}${receivers === 0 ? ', and no application listens to it' : ''}.${near === '' ? '' : ` ${near}.`}`,
      since: null,
      evidence: [
        { label: 'Streams for this subject', value: 'none' },
        { label: 'Applications that listen', value: receivers === null ? 'unknown' : String(receivers) },
      ],
      effect: `${isLab ? '' : `${ELSEWHERE} `}${withoutStream(receivers)}`,
      ways: [
        ...(deleted ? [undoRemedy(deleted, now, `${deleted.stream} took it. `)] : []),
        first === undefined
          ? {
              ...create,
              text: `${create.text}${isLab ? '' : ', if none elsewhere takes it'}${create.command ? risk : ''}`,
            }
          : action(
              'stream.edit',
              { stream: first.stream },
              advice(`Correct the subject, or add it to ${first.stream}${risk}`),
            ),
        ...(first === undefined && create.command
          ? [advice('If a consumer of an existing stream should get it, add the subject to that stream instead')]
          : []),
        ...(receivers || subject.startsWith('$')
          ? []
          : [advice('If the subject is for requests, it needs no stream: check that its service or mock runs')]),
        ...(targets === null
          ? [advice('A mapping of the account can also move it. A publish with a trace shows that')]
          : []),
      ],
    };
  },
};

/** Describes a stream that lacks a subject which it has stored, or for which it has a consumer. */
function lacksSubject(
  { config, subject, consumer, hasStored }: NonNullable<PublishCase['meant']>,
  update: StreamActivity['updatedBy'],
  now: number,
): Cause {
  const dropped = describeDroppedSubjects(config, [subject], update, now);
  const reader = consumer === null ? [] : [{ label: 'Waits for it', value: `${config.name}/${consumer}` }];
  const cause = `${config.name} does not have ${subject} among its subjects, although its consumer ${consumer} has that filter.`;
  return { ...dropped, severity: 'critical', ...(!hasStored && { cause }), evidence: [...reader, ...dropped.evidence] };
}

const ELSEWHERE =
  'A stream may still take it: after a mapping, behind a leaf node, or in an account that imports the subject. Jetlab cannot see those. If none does, this happens.';

/** Says what a publish on a subject without a stream does. */
function withoutStream(receivers: number | null): string {
  if (receivers)
    return `${formatCountOf(receivers, 'client')} may get it, but nothing is stored. A JetStream publish gets a timeout, or the answer of a client in place of an ack.`;
  // Mention both errors: Jetlab's own subscriptions are not counted in `receivers`, but they turn “no responders” into
  // a timeout.
  return 'A JetStream publish fails, with “no responders” or a timeout. A core publish reports nothing and is lost if no client listens.';
}

/** The name that Jetlab proposes for a new stream on this subject. */
export function streamNameFor(subject: string): string {
  return (plainName(subject.split('.')[0] ?? '') ?? 'EVENTS').toUpperCase();
}

/**
 * Returns the remedy for a subject that no stream captures: a command that creates a stream, or only advice if the
 * subject belongs to a bucket or is reserved.
 */
function createFor(subject: string, isNameTaken: boolean): Remedy {
  const [prefix = '', bucket = ''] = subject.split('.');
  if (/^(?:\$|_INBOX$)/.test(prefix))
    return advice(
      prefix === '$KV' || prefix === '$O'
        ? `If the bucket ${bucket} is a mirror, write to its origin. If it does not exist, create it or correct its name`
        : 'Publish to a subject that NATS does not reserve',
    );
  const name = isNameTaken ? `${subject.replaceAll(/\W+/g, '_').toUpperCase()}_STREAM` : streamNameFor(subject);
  return command('Create a stream', 'stream', 'add', name, '--subjects', subject);
}

/**
 * Reports clients that subscribe to a subject that a stream also captures. Whoever sends them a request can get the
 * stream's ack in place of their reply.
 */
export const subscribed: Rule<TakenCase> = {
  code: 'publish.also-subscribed',
  role: 'partial',
  isFor: ({ stream }) => stream.isUp && stream.config.no_ack !== true,
  judge({ receivers, subject, stream: { config } }) {
    if (receivers === null)
      return notChecked(
        `Whether a service subscribes too, whose callers would get the ack of ${config.name} as their answer`,
        'Jetlab has no full list of the connections. It asks for them only in the lab, or with a second login for the system account',
      );
    if (receivers === 0) return ruledOut('No application subscribes to it.', { Subscriptions: 0 });
    return {
      severity: 'info',
      cause: `${formatCountOf(receivers, 'client subscribes', 'clients subscribe')} to ${subject}, and ${config.name} captures it too.`,
      since: null,
      evidence: [{ label: `subjects of ${config.name}`, value: (config.subjects ?? []).join(', ') }],
      effect: `A request on it goes to ${config.name} too, which answers it. A caller takes the first answer, so it can miss that of a service. A publisher can get that one in place of its ack, and fail although the message is stored.`,
      ways: [advice(`If a service answers there, give it a subject that ${config.name} does not capture`)],
    };
  },
};

/** Finds a message that a leaf connection carries to several streams, each of which sends its own ack. */
export const several: Rule<TakenCase> = {
  code: 'publish.several-streams',
  role: 'partial',
  judge({ stream, edges, subject }) {
    const all = edges.map((edge) => ({
      ...edge.stream.config,
      place: `${edge.stream.config.name} of the edge ${edge.edge}`,
    }));
    const others = edges[0]?.stream === stream ? all.slice(1) : all;
    if (others.length === 0) return null;
    return {
      severity: 'info',
      cause: `${others.map(({ place }) => place).join(' and ')} ${others.length === 1 ? 'takes' : 'take'} ${subject} as well.`,
      since: null,
      evidence: others.map(({ place, subjects }) => ({ label: place, value: (subjects ?? []).join(', ') })),
      effect: 'The publisher sees only the first ack. If it is a refusal, another stream may have the message.',
      ways: [advice('Give the streams subjects of their own, and let one of them source the other')],
    };
  },
};

export const offline: Rule<TakenCase> = {
  code: 'publish.offline',
  area: 'servers',
  judge({ stream, now }) {
    const { name, num_replicas: replicas = 1 } = stream.config;
    if (stream.isStranded) return { severity: 'critical', evidence: [], ...strandedCause(name) };
    const away = stream.replicas.filter(isAway);
    const members = stream.replicas.length + 1;
    if (stream.isUp && quorumOf(stream.replicas))
      return ruledOut('Its leader answers, and has heard a quorum in the last 5 s.', {
        'Replicas online': `${members - away.length} of ${members}`,
      });
    return {
      severity: 'critical',
      cause: stream.isUp ? noQuorumHere(name, stream.replicas, members) : noLeaderFor(name, stream.replicas),
      since: sinceSilent(stream.replicas, now),
      evidence: [
        // Leave out `num_replicas` if the stream does not answer and its replicas are unknown. `stream.config` is then
        // only a placeholder.
        ...(stream.isUp || stream.replicas.length > 0
          ? [{ label: 'num_replicas', value: String(stream.isUp ? replicas : stream.replicas.length) }]
          : []),
        ...states(stream.replicas),
      ],
      effect:
        'Publishers get no ack, unless they reach a leader that is cut off from the server that answers. Whether a message was stored is not known until they try again with the same message id.',
      ways: reviveAll(stream.replicas),
    };
  },
};

/** Finds a stream whose replicas have just fallen silent. */
export const losesQuorum: Rule<TakenCase> = {
  code: 'stream.late-quorum',
  area: 'servers',
  role: 'partial',
  judge: ({ stream: { config, replicas } }) => lateQuorum(config.name, replicas, replicas.length + 1),
};

export const otherStream: Rule<TakenCase> = {
  code: 'publish.other-stream',
  isFor: ({ headers }) => headers['Nats-Expected-Stream'] !== undefined,
  judge(takenCase) {
    if (!refusedWith(takenCase, 10060)) return null;
    const { stream, headers, subject } = takenCase;
    const expected = headers['Nats-Expected-Stream'];
    return {
      severity: 'critical',
      cause: `${stream.config.name} takes ${subject}, not ${expected}.`,
      since: null,
      evidence: [{ label: `subjects of ${stream.config.name}`, value: (stream.config.subjects ?? []).join(', ') }],
      effect:
        'With the expected stream, the publish is refused (10060). Without it, the message is in the other stream.',
      ways: [advice(`Publish to a subject of ${expected}, or expect ${stream.config.name}`)],
    };
  },
};
