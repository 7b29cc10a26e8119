import { readNatsOptions, readTerraform, readTool, type ToolConfig, type ToolFields } from '../read-tool.ts';
import nack from '../tools/nack.json' with { type: 'json' };

/** The configuration in wire format that a tool, such as Terraform, would read from the generated text. */
export interface ReadBack {
  config: Record<string, unknown>;
  /** Fields that the text cannot set. */
  unset: string[];
}

type Values = Record<string, unknown>;
type Kind = 'stream' | 'consumer';

/** @param yaml the result of parsing `text` as YAML */
export function fromNack(yaml: unknown, text: string, kind: Kind): ReadBack {
  const { streamName: _stream, ...values } = (yaml as { spec: Values }).spec;
  for (const [name, value] of Object.entries(values)) {
    // Refuse a duration with days, as Go's parser does.
    if ((nack[kind] as ToolFields)[name]?.type === 'duration' && String(value).includes('d')) throw new Error(name);
  }
  return { config: accepted(readTool(values, nack[kind] as ToolFields)), unset: unsetIn(text) };
}

export function fromTerraform(text: string, kind: Kind): ReadBack {
  const body = text.slice(text.indexOf('resource ')).split('\n').slice(1);
  const config = accepted(readTerraform(kind, blockOf(body)));
  if (config['allow_msg_schedules'] === true && config['allow_rollup_hdrs'] !== true) throw new Error('no rollups');
  return { config, unset: unsetIn(text) };
}

/** Reads the configuration from the options of one `nats … add` command, or from the file that the command reads. */
export function fromNats(text: string, kind: Kind): ReadBack {
  const file = /<<'EOF'\n([^]*?)\nEOF\n/.exec(text)?.[1];
  if (file !== undefined) return { config: JSON.parse(file) as Values, unset: [] };
  const words = [...text.replaceAll('\\\n', ' ').matchAll(/(?:[^\s'\\]|'[^']*'|\\')+/g)].map(([word]) =>
    word.replaceAll(/'([^']*)'|\\(')/g, (_, plain?: string, quote?: string) => plain ?? quote ?? ''),
  );
  // Refuse a size whose number does not fit into 32 bits, as the `nats` CLI does.
  for (const [option, amount] of text.matchAll(/--max-(?:bytes|msg-size)[ =](\d+)/g))
    if (Number(amount) >= 2 ** 31) throw new Error(option);
  return { config: accepted(readNatsOptions(kind, words.slice(3))), unset: [] };
}

/** Returns the configuration, or throws if the tool would refuse one of its values. */
function accepted({ config, problems }: ToolConfig): Values {
  if (problems.length > 0) throw new Error(problems.join(', '));
  return config;
}

function unsetIn(text: string): string[] {
  return [...text.matchAll(/# .* cannot set ([\w.]+)/g)].map(([, path = '']) => path);
}

/**
 * Parses the attributes and blocks of HCL as Jetlab writes it, up to the closing brace. Each block is returned as a
 * list.
 */
function blockOf(lines: string[]): Values {
  const out: Values = {};
  for (let line = lines.shift()?.trim(); line !== undefined && line !== '}'; line = lines.shift()?.trim()) {
    const block = /^(\w+) \{$/.exec(line)?.[1];
    const [, name = '', value = ''] = /^(\w+) += (.*)$/.exec(line) ?? [];
    if (block !== undefined) out[block] = [...((out[block] ?? []) as []), blockOf(lines)];
    else if (value.startsWith('{')) out[name] = JSON.parse(value.replaceAll(/("(?:[^"\\]|\\.)*") = /g, '$1: '));
    else if (name !== '') out[name] = /^\w+\./.test(value) ? value : JSON.parse(value);
  }
  return JSON.parse(
    JSON.stringify(out)
      .replaceAll('$${', () => '${')
      .replaceAll('%%{', '%{'),
  ) as Values;
}
