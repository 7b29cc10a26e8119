import { Causes } from '../../correlation/model/causes.ts';
import type { Input, Output } from '../../correlation/model/work.ts';
import { hasMaxMarks, shapeOf, type Delivery, type Observed, type Sent } from '../../program/model/ledger.ts';
import { killAfter, type Evidence } from './evidence.ts';
import type { Deliveries } from './judge-deliveries.ts';
import type { Message } from './messages.ts';

interface Taken {
  input: Deliveries;
  delivery: Delivery;
}

/** Returns a function that gives the inputs of one program to which an id ties one of its publishes. */
export function causeFinder(
  inputs: readonly Deliveries[],
  messages: readonly Message[],
  evidence: Evidence,
): (attempt: Sent) => Taken[] {
  const taken = inputs.flatMap((input) => {
    const arrived = input.filter(({ hasArrived }) => hasArrived);
    return arrived.map((delivery, at) => ({ input, delivery, ...inputOf(delivery, arrived[at + 1], evidence) }));
  });
  const sent = new Map(messages.flatMap(({ attempts }) => attempts.map((attempt) => [attempt, outputOf(attempt)])));
  const byTime = (a: Output, b: Output) => a.at - b.at;
  const causes = new Causes(taken.sort(byTime), [...sent.values()].sort(byTime));
  return (attempt) => {
    const output = sent.get(attempt);
    const cause = output && causes.of(output);
    const isTied = cause && cause.certainty !== 'guess' && (cause.certainty !== 'likely' || !hasMaxMarks(attempt));
    return isTied ? cause.inputs.map(({ input, delivery }) => ({ input, delivery })) : [];
  };
}

function outputOf({ at, program, connection, subject, marks, fields, gist, print }: Observed): Output {
  return {
    at,
    program,
    connection,
    kind: shapeOf(subject),
    ids: { marks: marks ?? [], fields: fields ?? [] },
    content: gist ?? print,
  };
}

function inputOf(delivery: Delivery, next: Delivery | undefined, evidence: Evidence): Input {
  const { at, stream, consumer, sequence, reply, repliedAt } = delivery;
  const output = outputOf(delivery);
  const needsAck =
    evidence.consumers.find((each) => each.stream === stream && each.name === consumer)?.ackPolicy !== 'none';
  const leftAt = Math.min(next?.at ?? Infinity, killAfter(at, evidence) ?? Infinity);
  return {
    ...output,
    kind: `${stream} ${consumer} ${output.kind}`,
    until: repliedAt ?? (needsAck ? leftAt : null),
    isDropped: reply !== 'ack',
    closedAt: Infinity,
    message: `${stream} ${consumer} ${sequence}`,
    isWatched: false,
  };
}
