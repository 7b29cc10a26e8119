import { MAX_PAGE } from '#broker/observe/call/model/call-log.ts';
import type { TestCore } from './test-core.ts';

/** All that the call log gives away, with its payloads decoded, for a search for secrets. */
export async function textOfCallLog(lab: TestCore): Promise<string> {
  const { calls } = await lab.call('calls.list', { filter: { all: true }, limit: MAX_PAGE });
  const details = await Promise.all(calls.map(({ id }) => lab.call('calls.detail', { id })));
  const payloads = details.flatMap(({ frames }) => frames.map(({ payload }) => atob(payload ?? '')));
  const withoutBase64 = JSON.stringify(details, (key, value: unknown) => (key === 'payload' ? undefined : value));
  return [JSON.stringify(await lab.call('calls.summary', null)), withoutBase64, ...payloads].join('\n');
}
