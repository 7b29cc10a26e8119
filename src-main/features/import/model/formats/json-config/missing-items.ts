import { formatCountOf } from '#domain/text/count.ts';
import { fields, items, text, type Fields } from '../../imported-design.ts';
import { leftOut, leftOutItems, type Remark } from '../../remarks/remark.ts';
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
function ofList(answer: Fields, answers: readonly Fields[], source: ImportSource): Remark[] {
  if (!text(answer['type'])?.endsWith('_list_response')) return [];
  const countOf = ({ streams, consumers, missing }: Fields): number =>
    [streams, consumers, missing].flatMap(items).length;
  const pages = answers.filter(({ type, total }) => type === answer['type'] && total === answer['total']);
  const count = pages.reduce((sum, page) => sum + countOf(page), 0);
  const offline = [...new Set([...items(answer['missing']), ...Object.keys(fields(answer['offline']))])];
  return [
    ...(pages[0] === answer && Number(answer['total']) > count
      ? [
          leftOutItems(
            Number(answer['total']) - count,
            `The list has ${String(answer['total'])} entries, and the file has ${count} of them.`,
            source.lineOf(answer, 'total'),
          ),
        ]
      : []),
    ...(offline.length === 0
      ? []
      : [
          leftOutItems(
            offline.length,
            `The list has no configuration of ${offline.join(', ')}.`,
            source.lineOf(answer, 'missing') ?? source.lineOf(answer, 'offline'),
          ),
        ]),
  ];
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
      const said = `${String(name)} counts ${formatCountOf(count || 0, 'consumer')} that the file lacks.`;
      return count > 0 ? leftOutItems(count, said, source.lineOf(state, 'consumer_count')) : [];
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
      .map((stream) => leftOut(`The file has no config of ${String(stream['name'])}.`, source.lineOf(stream, 'name')));
  return streams.flatMap((stream) => {
    const count = Number(fields(stream['state'])['consumer_count']);
    const said = `${String(stream['name'])} has ${formatCountOf(count || 0, 'consumer')}, which the file lacks. Ask /jsz with consumers=true&config=true.`;
    return count > 0 ? leftOutItems(count, said, source.lineOf(stream, 'name')) : [];
  });
}
