import { parseExactJson } from '#basics/text/exact-json.ts';
import type { Target } from '#features/target/service/target.ts';
import { Cell } from '#platform/rpc/cell.ts';
import { serve, type Served } from '#platform/rpc/serve.ts';
import { payload as payloadPart } from '../../contract/payload.ts';
import { parseTemplate } from '../../model/message-template.ts';
import type { PayloadSource, SchemaFile } from '../../model/payload.ts';
import { PayloadDecoder } from './payload-decoder.ts';
import { SchemaFiles, type Schemas } from './schema-files.ts';
import { trafficCheck } from './schema/check-traffic.ts';
import { jsonRules, SchemaRegistry } from './schema/schema-registry.ts';
import { unpack } from './unpack.ts';

const MAX_BYTES = 67_108_864;
const MAX_MS = 30_000;

/**
 * Caches recently read payloads, because a window requests the same message several times (as text, as hex, for a
 * search, in parts for a file). Entries expire soon, because the stream could be recreated under the same name.
 */
class RecentBytes {
  readonly #kept = new Map<string, { bytes: Uint8Array; at: number }>();

  get(key: string): Uint8Array | undefined {
    const found = this.#kept.get(key);
    if (found === undefined || performance.now() - found.at > MAX_MS) return undefined;
    return found.bytes;
  }

  keep(key: string, bytes: Uint8Array): Uint8Array {
    this.#kept.delete(key);
    this.#kept.set(key, { bytes, at: performance.now() });
    let total = 0;
    for (const [name, one] of [...this.#kept].toReversed()) {
      total += one.bytes.length;
      if (total > MAX_BYTES && name !== key) this.#kept.delete(name);
    }
    return bytes;
  }
}

/** The size limit for a decompressed payload that `payload.read` returns for saving or copying. */
const MAX_SAVED_BYTES = 268_435_456;

/**
 * Serves message payloads as decoded text or as bytes, and validates them against the schemas of their subjects. Also
 * manages the .proto files that are used to decode Protobuf payloads.
 */
export class PayloadService {
  readonly served: Served<typeof payloadPart>;
  readonly #decoder: PayloadDecoder;
  readonly #files: SchemaFiles;
  readonly #list: Cell<SchemaFile[]>;
  readonly #recent = new RecentBytes();
  readonly #readMessage: (stream: string, seq: number) => Promise<Uint8Array>;
  #schemas: Schemas | null = null;

  constructor(options: {
    /** The entry file of the worker thread that decodes large payloads. */
    entry: string;
    schemaDir: string;
    target: Target;
    schemas(): SchemaRegistry;
    readMessage(stream: string, seq: number): Promise<Uint8Array>;
  }) {
    this.#decoder = new PayloadDecoder(options.entry);
    this.#files = new SchemaFiles(options.schemaDir);
    this.#readMessage = options.readMessage;
    this.#list = new Cell<SchemaFile[]>([], {
      onWatched: (isWatched) => {
        if (isWatched) this.#reload();
      },
    });
    this.served = serve(payloadPart, {
      'payload.decode': async ({ source, ...request }) =>
        this.#decoder.decode(await this.#bytesOf(source), request, options.schemas().withShapes(this.#known().shapes)),
      'payload.check': async ({ subject, source, hasFields }) => {
        const registry = options.schemas();
        const sent = hasFields ? filledIn(subject) : subject;
        if (registry.ruleOf(sent) === null) return null;
        const bytes = await this.#bytesOf(source);
        return registry.check(sent, hasFields ? Buffer.from(filledIn(Buffer.from(bytes).toString('utf8'))) : bytes);
      },
      'payload.encode': async ({ subject, json }) => {
        const rule = options.schemas().ruleOf(subject);
        // Without its type, the fields would be sent as JSON.
        if (rule?.kind === 'unusable' && rule.isProtobuf)
          return { base64: '', problems: [`${rule.from} cannot be used, because ${rule.reason}`] };
        if (rule?.kind !== 'protobuf') return null;
        const { encodeProtobuf } = await import('./schema/protobuf-encode.ts');
        const { bytes, problems } = encodeProtobuf(parseExactJson(json, 'digits'), rule.type, rule.shapes);
        return { base64: Buffer.from(bytes).toString('base64'), problems };
      },
      'payload.sample': ({ subject }) => options.schemas().sampleOf(subject),
      'payload.traffic': ({ only }) =>
        trafficCheck(options.target, only ? new SchemaRegistry(jsonRules(only)) : options.schemas()),
      'payload.read': async ({ source, packing, offset, length }) => {
        const { bytes } = await unpack(await this.#bytesOf(source), packing, MAX_SAVED_BYTES);
        const part = bytes.subarray(offset, offset + length);
        const { buffer, byteOffset } = part;
        return { base64: Buffer.from(buffer, byteOffset, part.length).toString('base64'), size: bytes.length };
      },
      'payload.schemas': () => this.#list,
      'payload.saveSchema': ({ name, text }) => {
        this.#files.write(name, text);
        const saved = this.#reload().files.find((file) => file.name === name);
        if (!saved) throw new Error(`${name} disappeared after Jetlab wrote it`);
        return saved;
      },
      'payload.removeSchema': ({ name }) => {
        this.#files.remove(name);
        this.#reload();
      },
    });
  }

  [Symbol.dispose](): void {
    this.#decoder.close();
  }

  #known(): Schemas {
    return this.#schemas ?? this.#reload();
  }

  #reload(): Schemas {
    this.#schemas = this.#files.read();
    this.#list.set(this.#schemas.files);
    return this.#schemas;
  }

  async #bytesOf(source: PayloadSource): Promise<Uint8Array> {
    if (source.at === 'inline') return Buffer.from(source.base64, 'base64');
    const key = `${source.stream} ${source.seq}`;
    return this.#recent.get(key) ?? this.#recent.keep(key, await this.#readMessage(source.stream, source.seq));
  }
}

/**
 * Fills in the template fields of a text as if it were the first message of a run. Random fields always get the same
 * value.
 */
function filledIn(text: string): string {
  return parseTemplate(text).render({ index: 0, now: Date.now(), random: () => 0.5 });
}
