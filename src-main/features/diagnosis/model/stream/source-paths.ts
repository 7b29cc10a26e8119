import { toFigures } from '#basics/check/check-result.ts';
import type { StreamSource } from '#basics/nats/stream-config/schema.ts';
import { canMatch, storedSubjects } from '#basics/subject/stored-subjects.ts';
import { originsIn } from '#features/stream/model/copy-facts.ts';
import { advice } from '../format.ts';
import type { Rule } from '../rule.ts';
import type { StreamCase } from './stream-case.ts';

/** Finds duplicate messages in a stream that copies the same origin through two of its sources. */
export const sourcePaths: Rule<StreamCase> = {
  code: 'stream.source-paths',
  judge({ who, stream: { config }, origins, background: { newest } }) {
    if (!newest?.copies) return null;
    const paths = (config.sources ?? []).map((source) => ({
      name: source.name,
      streams: streamsBehind(source, origins),
      subjects: storedSubjects({ sources: [source] }, origins) ?? [],
    }));
    const [found] = paths.flatMap((a, at) =>
      paths.slice(at + 1).flatMap((b) => {
        const shared = [...a.streams].find((name) => b.streams.has(name));
        return shared && a.subjects.length > 0 && canMatch(a.subjects, b.subjects) ? { a, b, shared } : [];
      }),
    );
    if (found === undefined) return null;
    return {
      severity: 'warning',
      cause: `${who} has the sources ${found.a.name} and ${found.b.name}, and both lead to ${found.shared}.`,
      evidence: toFigures({
        'With the subject and payload of an earlier one': `${newest.copies} of the newest ${newest.count} messages`,
      }),
      effect: 'A message that takes both paths is stored twice, unless the stream drops it for its Nats-Msg-Id.',
      ways: [advice('Keep one path, or give the sources filters that do not overlap')],
    };
  },
};

/**
 * Returns the source's stream and all streams that it copies from, recursively, as far as their configurations are
 * known.
 */
function streamsBehind(source: StreamSource, origins: StreamCase['origins'], found = new Set<string>()): Set<string> {
  if (source.external || found.has(source.name)) return found;
  found.add(source.name);
  for (const from of originsIn(origins.get(source.name) ?? {})) streamsBehind(from, origins, found);
  return found;
}
