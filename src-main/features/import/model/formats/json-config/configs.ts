import { fnv1a } from '#basics/subject/transform/partition.ts';
import { withoutServerFields } from '#features/design/model/compare/live.ts';
import { consumerName, type PlannedConsumer, type PlannedStream } from '#features/design/model/document.ts';
import { designOf, fields, text, type Fields, type ImportFormat, type ReadLine } from '../../imported-design.ts';
import { counting, reason, remark, type Remark } from '../../remarks/remark.ts';
import { assumedMeanings, assumedSizes, doubtfulDurations, isTaken } from '../../values/config-doubts.ts';
import { fieldNamed } from '../../values/field-names.ts';
import { readWritten } from '../../values/written-config.ts';
import { assetOf, besideConfigs, itemsIn } from './config-items.ts';
import { withTexts } from './config-texts.ts';
import { lackingConsumers, missingItems } from './missing-items.ts';

/**
 * Imports one JSON configuration of a stream or consumer, or a list of them: as `nats stream add --config` reads them,
 * or with their state, as in `stream info`, `consumer info` and the monitoring page /jsz. Also imports the files that
 * `nats stream backup` and `nats account backup` write.
 */
export const importConfigs: ImportFormat = (source) => {
  const all = source.documents.flatMap((document) => itemsIn(document, ''));
  const lines: ReadLine[] = [];
  // The consumers of a backup follow its backup.json as bare configurations.
  const isBackup = isOfServer(fields(source.documents[0])) && !('created' in fields(source.documents[0]));
  const assets = all.flatMap(({ value, account }) => {
    const asset = assetOf(value, source);
    return asset === null ? [] : { ...asset, account, isOfServer: isBackup || isOfServer(fields(value)) };
  });
  if (assets.length === 0 || assets.length < all.length) return null;
  const accounts = [...new Set(assets.map(({ account }) => account))].filter(Boolean);
  const found = assets.filter(({ account }) => source.only === null || account === source.only);
  const remarks: Remark[] = [...missingNodes(source.documents), ...missingItems(source)];
  if (accounts.length > 1 && source.only === null) remarks.push(remark('jsz-joined-accounts', null, { accounts }));
  const alone = source.only ?? (accounts.length === 1 ? accounts[0] : undefined);
  if (alone !== undefined && alone !== '$G')
    remarks.push(remark('jsz-account-name', source.lineWith(alone), { account: alone }));
  /** Maps each stream name to the first account that has a stream of that name. */
  const owners = new Map<string, string>();
  const known = new Map<string, string>();
  /**
   * Records the name of a stream or consumer, and returns whether the name was seen before. A duplicate gets a remark
   * only if its configuration differs, because a cluster's report lists a stream once for each replica.
   */
  const isKnown = (name: string, config: Fields, line: number | null): boolean => {
    const [earlier, own] = [known.get(name), JSON.stringify(config)];
    if (earlier === undefined) known.set(name, own);
    else if (earlier !== own) remarks.push(remark('twin', line, { name }));
    return earlier !== undefined;
  };
  const others = new Set(source.documents.flatMap(besideConfigs));
  const [beside = ''] = others;
  const streams: PlannedStream[] = [];
  const consumers: PlannedConsumer[] = [];
  const [first, ...further] = found.filter((asset) => asset.stream === null);
  const onlyStream = first && further.length === 0 ? source.writtenOf(first.config, 'name') || undefined : undefined;
  for (const asset of found) {
    const kind = asset.stream === null ? 'stream' : 'consumer';
    const written = withTexts(kind, asset.config, source);
    const { metadata = null } = written;
    const { config, problems, unknown } = readWritten(
      kind,
      metadata === null || metadata === fields(metadata) ? withoutServerFields(written) : written,
      asset.isOfServer ? 'server' : 'program',
    );
    if (kind === 'stream' && unknown.includes('consumers')) {
      const inside = config['consumers'];
      const count = Array.isArray(inside) ? inside.length : Object.keys(fields(inside)).length;
      const stream = text(config['name']) ?? 'the stream';
      remarks.push(counting(count, remark('consumers-in-json', source.lineOf(asset.config, 'consumers'), { stream })));
      delete config['consumers'];
    }
    if (asset.stream && config['stream_name'] === asset.stream) delete config['stream_name'];
    const kept = unknown.filter((key) => key in config);
    const line = source.lineOfMap(asset.config);
    const ofStream = asset.stream ?? text(config['name']) ?? '';
    const owner = owners.get(ofStream) ?? asset.account;
    owners.set(ofStream, owner);
    if (owner !== asset.account) {
      const what = asset.stream === null ? ofStream : `${ofStream}/${consumerName({ ...config, stream: ofStream })}`;
      const why = [reason('jsz-other-account', { stream: ofStream, account: owner || 'another account' })];
      lines.push({ part: asset.account, line, found: what, is: 'left out', became: '', why });
      continue;
    }
    const put = (is: 'stream' | 'consumer', became: string): void => {
      const lineOf = (key: string): number | null => source.lineOf(asset.config, key);
      remarks.push(...assumedSizes(is, asset.config, lineOf), ...renamedFields(is, written, lineOf));
      for (const { key } of asset.isOfServer ? [] : doubtfulDurations(kind, written))
        if (isTaken(kind, written, key)) remarks.push(remark('nanoseconds', line, { field: key, name: became }));
      if (!asset.isOfServer) remarks.push(...assumedMeanings(is, written, lineOf));
      if (kept.length > 0) remarks.push(remark('unknown-inner-fields', line, { paths: kept, name: became }));
      lines.push({ part: '', line, found: became, is, became, why: problems });
    };
    if (asset.stream !== null) {
      const stream = asset.stream || (onlyStream ?? streamNameOf(source.name));
      if (asset.stream === '' && !(isBackup && onlyStream))
        remarks.push(remark('json-streamless-consumer', line, { stream }));
      const consumer = { ...config, stream };
      const name = consumerName(consumer);
      if (isKnown(`${stream}/${name}`, config, line)) continue;
      const hasNoAcks = !Object.entries(written).some(
        ([key, value]) => fieldNamed(kind, key) === 'ack_policy' && value !== null,
      );
      if (hasNoAcks || config['ack_policy'] === undefined)
        remarks.push(remark(hasNoAcks ? 'json-without-acks' : 'default-ack-policy', line, { consumer: name }));
      const hasOtherName = text(config['name']) !== undefined && config['name'] !== name;
      consumers.push({ ...(hasNoAcks && { ack_policy: 'none' }), ...consumer, ...(hasOtherName && { name }) });
      if (hasOtherName) remarks.push(remark('json-other-name', line, { name: String(config['name']) }));
      put('consumer', `${stream}/${name}`);
    } else {
      const name = text(config['name']) ?? streamNameOf(source.name);
      if (config['name'] === undefined) remarks.push(remark('json-nameless-stream', line, { name }));
      if (isKnown(name, config, line)) continue;
      if (
        !/^\s*[{[]/.test(source.text) &&
        Object.keys(config).every((key) => /^(?:name|subjects|description)$/.test(key))
      )
        remarks.push(remark('json-as-stream', line, { name }));
      streams.push({ ...config, name });
      put('stream', name);
    }
  }
  remarks.push(...source.documents.flatMap((item) => packedConsumers(fields(item), consumers.length)));
  const design = designOf({ name: source.name, streams, consumers });
  if (others.size > 0) remarks.push(remark('json-state', source.lineWith(beside), { keys: [...others] }));
  return {
    kind: 'JetStream configurations',
    design,
    remarks,
    lines,
    parts: accounts.length > 1 ? accounts : [],
    hasPart: found.length > 0,
    ...(alone !== undefined && { connection: fnv1a(alone) }),
  };
};

/** Reports the fields that the import has renamed to their wire names. */
function renamedFields(kind: 'stream' | 'consumer', config: Fields, lineOf: (key: string) => number | null): Remark[] {
  return Object.keys(config).flatMap((key) => {
    const field = fieldNamed(kind, key)?.replace('!', '') ?? key;
    const isOwn = field === key || key === 'filter_subject' || (kind === 'consumer' && key === 'stream');
    if (isOwn || field in config || !isTaken(kind, config, key)) return [];
    const [became = field] = Object.keys(readWritten(kind, { [key]: config[key] }, 'program').config);
    const code = key.toLowerCase() === field ? 'json-key-case' : 'json-key-alias';
    return remark(code, lineOf(key), { key, field: became });
  });
}

/** Whether an item was written by a server: it has state beside its `config`. */
function isOfServer(item: Fields): boolean {
  const hasState = 'created' in item ? 'state' in item || 'delivered' in item : 'last_ts' in fields(item['state']);
  return 'config' in item && hasState;
}

/**
 * Returns a remark if the documents are /jsz responses that cover only some nodes of a cluster. Streams may then be
 * missing, because a node lists only its own replicas.
 */
function missingNodes(documents: readonly unknown[]): Remark[] {
  const pages = documents
    .flat()
    .map((document) => fields(fields(document)['data'] ?? document))
    .filter((page) => 'meta_cluster' in page);
  if (pages.length === 0) return [];
  const nodes = new Set(pages.map((page) => page['server_id'])).size;
  const sizes = pages.map((page) => Number(fields(page['meta_cluster'])['cluster_size']));
  if (sizes.every((size) => size > 0 && size <= nodes)) return [];
  return [remark('jsz-of-some-nodes', null, { nodes: nodes === 1 ? 'one node' : `${nodes} nodes` })];
}

/** Returns a remark if a backup's `backup.json` counts consumers that could not be read from its archive. */
function packedConsumers({ type, created, config, state }: Fields, read: number): Remark[] {
  const count = Number(fields(state)['consumer_count'] ?? 0) - read;
  // A file from `jetlab stream backup` has no `type`. Recognize it by the missing `created`, which the output of
  // `stream info` has.
  const isBackup = text(type)?.endsWith('.stream_snapshot_response') ?? created === undefined;
  const stream = text(fields(config)['name']) ?? 'the stream';
  return isBackup ? lackingConsumers('consumers-in-archive', stream, count, null) : [];
}

/** Turns any text into a stream name that the server accepts. */
function streamNameOf(name: string): string {
  return name.replaceAll(/[\s.*>/\\]+/g, '_') || 'STREAM';
}
