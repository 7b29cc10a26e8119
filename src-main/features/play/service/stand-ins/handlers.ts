import type { Msg } from '@nats-io/transport-node';
import { subjectMatches } from '#basics/subject/subject.ts';
import { toPattern } from '#features/design/model/tokens.ts';
import { highestOf, scaledBy } from '#features/play/model/plan-stand-ins.ts';
import type { PlanHandler, PlanLine, PlanOutput } from '#features/play/model/plan.ts';
import type { Composed, Inherited } from './compose.ts';
import { CAUSE_HEADER, FOLLOWED_MARK, ID_HEADER } from './protocol.ts';

/** The handler for a message, and the planned subject as which it takes it. */
export interface Match {
  handler: PlanHandler;
  subject: string | null;
}

/** What the outputs of a message take from it. */
export type Cause = Inherited & Pick<Composed, 'cause' | 'traceparent'>;

/** The handlers of one stand-in. */
export class Handlers {
  readonly #all: readonly PlanHandler[];
  readonly #matches: readonly (Match & { pattern: string })[];
  readonly #bySubject: ReadonlyMap<string | null, Match>;
  /** The fraction of a message that each output owes. Counting it keeps a share exact in a short run. */
  readonly #owed = new Map<PlanOutput, number>();

  constructor(all: readonly PlanHandler[]) {
    this.#all = all;
    this.#matches = all.flatMap((handler) =>
      handler.subjects.map((subject) => ({ handler, subject, pattern: toPattern(subject) })),
    );
    this.#bySubject = new Map(this.#matches.map((match) => [match.subject, match]));
  }

  get haveOutputs(): boolean {
    return this.#all.some(({ requests, results }) => requests.length + results.length > 0);
  }

  /** The work time or the failures of a handler, with the knob of its service at this value. */
  scaled(handler: PlanHandler | undefined, figure: 'workMs' | 'failShare', knob: number): number {
    return scaledBy(knob, handler?.[figure] ?? 0, highestOf(this.#all, figure));
  }

  /** @param planned the planned subject on which a stand-in has published the message */
  match({ through, consumer }: PlanLine, subject: string, planned: string | undefined): Match | null {
    if (this.#all.length === 0) return null;
    const input =
      through.kind === 'core'
        ? null
        : through.kind === 'bucket'
          ? through.stream
          : `${through.stream}/${consumer?.plannedName}`;
    const bySubject =
      this.#bySubject.get(planned ?? '') ?? this.#matches.find(({ pattern }) => subjectMatches(subject, pattern));
    if (bySubject !== undefined) return bySubject;
    const handler = this.#all.find((other) => other.input === input);
    return handler === undefined ? null : { handler, subject: null };
  }

  /** The messages that are due for one input, each output as often as it is due. */
  due(outputs: readonly PlanOutput[]): PlanOutput[] {
    return outputs.flatMap((output) => {
      if (output.perInput === 1) return output;
      const owed = (this.#owed.get(output) ?? 0) + output.perInput;
      // Rounds at random. Otherwise two shares would run in step, and always meet the same messages.
      const count = Math.max(0, Math.floor(owed + Math.random()));
      this.#owed.set(output, owed - count);
      return Array.from({ length: count }, () => output);
    });
  }
}

/** @param id the id of the message; `null` if no stand-in has sent it */
export function causeOf({ subject, headers }: Msg, id: number | null, { subject: planned }: Match): Cause {
  const [, first] = headers?.get(CAUSE_HEADER).split(' ') ?? [];
  const firstId = first === undefined ? id : Number(first);
  const values = new Map<string, string>();
  if (planned?.includes('{') && subjectMatches(subject, toPattern(planned))) {
    const tokens = subject.split('.');
    for (const [at, token] of planned.split('.').entries())
      if (token.startsWith('{')) values.set(token, tokens[at] ?? '');
  }
  return {
    firstId,
    values,
    cause: id === null ? undefined : `${id} ${firstId}`,
    traceparent: headers?.get(ID_HEADER).endsWith(FOLLOWED_MARK) ? headers.get('traceparent') : undefined,
  };
}
