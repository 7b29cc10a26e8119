import { subjectMatches } from '#basics/subject/subject.ts';
import { filtersOf } from '#features/config/model/consumer/defaults.ts';
import type { ConsumerConfig } from '#features/config/model/consumer/schema.ts';
import { originsIn } from '#features/stream/model/copy-facts.ts';
import { readStream } from '#features/stream/service/read-stream.ts';
import { streamWithAnyOf } from '#features/stream/service/stream-names.ts';
import { holdings } from '#features/target/service/node-answers.ts';
import type { PublishCase } from '../model/publish/case.ts';
import { readConsumers } from './read-consumers.ts';
import { readStored } from './read-stored.ts';
import { optional } from './servers.ts';
import type { Sources } from './sources.ts';

/** At most this many streams are asked whether they store a subject. */
const MAX_ASKED = 20;

/**
 * For a subject that no stream takes, finds the stream that was meant for it: one that still stores a message on it, or
 * whose consumer has a filter for it. A new stream would keep the messages from these consumers.
 */
export async function meantStream(
  { target }: Sources,
  subject: string,
  all: readonly { name: string }[],
): Promise<{ meant: NonNullable<PublishCase['meant']>; created: string } | null> {
  const { account } = target.run;
  const filtering = [...holdings(target.watch.answers)].flatMap(([name, held]) =>
    held.some(({ detail }) =>
      detail.consumer_detail.some(({ config }) => filterFor((config ?? {}) as ConsumerConfig, subject)),
    )
      ? name
      : [],
  );
  const asked = [...new Set([...filtering, ...all.map(({ name }) => name)])]
    .filter((name) => !/^(?:KV|OBJ)_/.test(name))
    .slice(0, MAX_ASKED);
  const stored = await Promise.all(
    asked.map((name) => optional(readStored(account, name, { last_by_subj: subject }), null)),
  );
  for (const name of [...asked.filter((_, at) => stored[at]), ...filtering]) {
    const {
      config: { description: _, metadata: __, ...config },
      created,
    } = await readStream(account, name);
    // Such a stream also has subjects that nobody has published to it.
    if (originsIn(config).length > 0 || config.subject_transform || config.sealed) continue;
    const consumers = (await readConsumers(account, name))?.flatMap(({ detail }) => detail ?? []) ?? [];
    const reader = consumers.find((each) => filterFor(each.config, subject));
    const filter = reader && filterFor(reader.config, subject);
    const isFree = filter !== undefined && (await streamWithAnyOf(account, [filter])) === null;
    const hasStored = Boolean(stored[asked.indexOf(name)]);
    // A wide filter, such as `*.new`, does not show that this subject was meant.
    if (!hasStored && !isFree) continue;
    return {
      meant: { config, subject: isFree ? filter : subject, consumer: reader?.name ?? null, hasStored },
      created,
    };
  }
  return null;
}

function filterFor(config: ConsumerConfig, subject: string): string | undefined {
  return filtersOf(config).find((filter) => filter !== '>' && subjectMatches(subject, filter));
}
