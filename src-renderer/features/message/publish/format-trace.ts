import type { TraceStep } from '#features/message/model/trace.ts';

/** Describes one step of a message trace: what a server did with the message. */
export function formatStep(step: TraceStep): string {
  switch (step.at) {
    case 'in':
      return failed(`received from ${step.from}${named(step.name)}`, step.error);
    case 'mapped':
      return `mapped to ${step.to}`;
    case 'service-import':
      return `imported by account ${step.account} as ${step.to}`;
    case 'stream-export':
      return `exported to account ${step.account} as ${step.to}`;
    case 'stored':
      return failed(
        step.noInterest
          ? `not kept by stream ${step.stream}: no consumer wants it`
          : `accepted by stream ${step.stream}`,
        step.error,
      );
    case 'out': {
      const by = step.subscription === null ? '' : ` on ${step.subscription}`;
      const queue = step.queue === null ? '' : `, queue ${step.queue}`;
      return failed(`sent to ${step.to}${named(step.name)}${by}${queue}`, step.error);
    }
  }
}

function named(name: string | null): string {
  return name === null ? '' : ` ${name}`;
}

function failed(words: string, error: string | null): string {
  return error === null ? words : `${words}: ${error}`;
}
