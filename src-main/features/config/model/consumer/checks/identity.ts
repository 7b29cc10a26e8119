import { plainName } from '#basics/text/plain-name.ts';
import { utf8Length } from '#basics/text/text-size.ts';
import { isAssetName } from '../../stream/checks/identity.ts';
import type { ConsumerConfig } from '../schema.ts';
import { advised, refused, type ConsumerCheckContext, type ConsumerProblem } from './context.ts';

const DESCRIPTION_BYTES = 4_096;
const METADATA_BYTES = 128 * 1024;
const NAME_BYTES = 255;

export function* checkIdentity(config: ConsumerConfig, context: ConsumerCheckContext): Generator<ConsumerProblem> {
  const { name = '', durable_name: durable, description = '', metadata } = config;
  const field = durable === undefined ? 'name' : 'durable_name';
  const own = durable ?? name;
  if (durable === '')
    yield refused('durable_name', 10017, 'A durable consumer needs a name.', [
      { label: 'Make it ephemeral', patch: { durable_name: undefined } },
    ]);
  else if (own !== '' && !isAssetName(own)) {
    const proposal = plainName(own);
    const use = proposal === null ? [] : [{ label: `Use ${proposal}`, patch: { [field]: proposal } }];
    yield refused(field, 10017, 'A name cannot contain spaces or . * > / \\', use);
  } else if (utf8Length(own) > NAME_BYTES) yield refused(field, 10102, `A name can have at most ${NAME_BYTES} bytes.`);
  else if (context.now === undefined && context.existing.some((consumer) => consumer.name === own))
    yield refused(field, 10148, `A consumer named ${own} already exists.`);
  if (durable !== undefined && durable !== '' && name !== '' && name !== durable) {
    const text = `The two names differ. The server uses the durable name, ${durable}.`;
    yield advised('name', 'name-ignored', text, [
      { label: `Use ${durable}`, patch: { name: durable } },
      { label: `Use ${name}`, patch: { durable_name: name } },
    ]);
  }
  if (utf8Length(description) > DESCRIPTION_BYTES)
    yield refused('description', 10107, `A description can have at most ${DESCRIPTION_BYTES} bytes.`);
  const size = Object.entries(metadata ?? {}).reduce(
    (sum, [key, value]) => sum + utf8Length(key) + utf8Length(value),
    0,
  );
  if (size > METADATA_BYTES) yield refused('metadata', 10135, 'All metadata together can have at most 128 KiB.');
}
