import { consumerName, type Design } from '../document.ts';
import type { ReadLine } from './imported-design.ts';
import { leftOut, type Remark } from './remark.ts';
import { expectedInstead } from './written-config.ts';

/**
 * Removes the values of streams and consumers that have the wrong type, such as `three` for the replicas, whichever
 * importer has let them through. Returns a remark for each.
 */
export function withoutWrongValues(design: Design, lines: readonly ReadLine[]): { design: Design; wrong: Remark[] } {
  const wrong: Remark[] = [];
  const lineOf = new Map(lines.map(({ is, became, line }) => [`${is} ${became}`, line]));
  const checked = <T extends object>(kind: 'stream' | 'consumer', name: string, config: T): T => {
    const right = Object.entries(config).filter(([field, value]) => {
      const expected = expectedInstead(kind, field, value);
      if (expected === null) return true;
      const text = `${field} of ${name} is ${JSON.stringify(value)}, but must be ${expected}.`;
      wrong.push(leftOut(text, lineOf.get(`${kind} ${name}`)));
      return false;
    });
    return Object.fromEntries(right) as T;
  };
  const streams = design.streams.map((stream) => checked('stream', stream.name, stream));
  const consumers = design.consumers.map((one) => checked('consumer', `${one.stream}/${consumerName(one)}`, one));
  return { design: { ...design, streams, consumers }, wrong };
}
