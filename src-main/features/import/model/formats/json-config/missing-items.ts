import { formatCountOf } from '#basics/text/count.ts';
import { fields, items, text, type Fields } from '../../imported-design.ts';
import { counting, remark, type Remark } from '../../remarks/remark.ts';
import type { ImportSource } from '../../source/source.ts';

/** Reports the streams and consumers that a server's response counts or names without including their configuration. */
export function missingItems(source: ImportSource): Remark[] {
  const answers = source.documents.flat().map((document) => fields(fields(document)['data'] ?? document));
  return answers.flatMap((answer) => [
    ...ofList(answer, answers, source),
    ...ofListedStreams(answer, answers, source),
    ...ofJsz(answer, source),
  ]);
}

/** A list of the JetStream API comes in pages, and has only the names of what is offline. */
function ofList(answer: Fields, answers: readonly Fields[], { lineOf }: ImportSource): Remark[] {
  if (!text(answer['type'])?.endsWith('_list_response')) return [];
  const countOf = ({ streams, consumers, missing }: Fields): number =>
    [streams, consumers, missing].flatMap(items).length;
  const pages = answers.filter(({ type, total }) => type === answer['type'] && total === answer['total']);
  const count = pages.reduce((sum, page) => sum + countOf(page), 0);
  const names = [...new Set([...items(answer['missing']).map(String), ...Object.keys(fields(answer['offline']))])];
  const total = Number(answer['total']);
  const remarks: Remark[] = [];
  if (pages[0] === answer && total > count)
    remarks.push(counting(total - count, remark('partial-list-response', lineOf(answer, 'total'), { total, count })));
  const line = lineOf(answer, 'missing') ?? lineOf(answer, 'offline');
  if (names.length > 0) remarks.push(counting(names.length, remark('offline-in-response', line, { names })));
  return remarks;
}

/** A list of streams only counts their consumers. Other answers in the same file can have them. */
function ofListedStreams(answer: Fields, answers: readonly Fields[], source: ImportSource): Remark[] {
  if (!text(answer['type'])?.endsWith('.stream_list_response')) return [];
  const consumers = answers.flatMap((other) => [other, ...items(other['consumers']).map(fields)]);
  return items(answer['streams'])
    .map(fields)
    .flatMap(({ config, state }) => {
      const { name } = fields(config);
      const count =
        Number(fields(state)['consumer_count']) - consumers.filter((one) => one['stream_name'] === name).length;
      return lackingConsumers('counted-consumers', String(name), count, source.lineOf(state, 'consumer_count'));
    });
}

/** /jsz has consumers only if it is asked for them. */
function ofJsz(answer: Fields, source: ImportSource): Remark[] {
  const streams = items(answer['account_details'])
    .map(fields)
    .filter(({ name }) => source.only === null || name === source.only)
    .flatMap((account) => items(account['stream_detail']).map(fields));
  if (streams.some((stream) => 'consumer_detail' in stream))
    return streams
      .filter((stream) => !('config' in stream))
      .map((stream) => remark('jsz-without-config', source.lineOf(stream, 'name'), { stream: String(stream['name']) }));
  return streams.flatMap((stream) => {
    const count = Number(fields(stream['state'])['consumer_count']);
    return lackingConsumers('jsz-without-consumers', String(stream['name']), count, source.lineOf(stream, 'name'));
  });
}

/** Reports the consumers that a stream only counts, if there are any. */
export function lackingConsumers(
  code: 'counted-consumers' | 'jsz-without-consumers' | 'consumers-in-archive',
  stream: string,
  count: number,
  line: number | null,
): Remark[] {
  return count > 0
    ? [counting(count, remark(code, line, { stream, consumers: formatCountOf(count, 'consumer') }))]
    : [];
}
