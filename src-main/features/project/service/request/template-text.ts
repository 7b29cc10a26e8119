import { stringify } from '#basics/yaml/syntax-tree.ts';
import { NO_OPTIONS } from '#features/message/model/empty-draft.ts';
import type { PublishDraft } from '#features/message/model/publish-draft.ts';
import type { SavedTemplate } from '#features/message/model/publish.ts';
import { MAX_REQUEST_CHARACTERS } from '../../model/request/request-file.ts';

/**
 * Converts saved templates to request files, each with its path within the folder of requests. A `body` that is too
 * large for a request file goes into a separate file beside it.
 */
export function templateFiles(
  templates: readonly SavedTemplate[],
): { path: string; text: string; body: Buffer | null }[] {
  // The file names in use, in lower case, because some file systems ignore letter case.
  const taken = new Set<string>();
  return templates.map(({ name, draft }) => {
    const word = name.replaceAll(/[^\p{L}\p{N}_-]+/gu, '-').slice(0, 60) || 'template';
    let file = `${word}.yaml`;
    for (let n = 2; taken.has(file.toLowerCase()); n += 1) file = `${word}-${n}.yaml`;
    taken.add(file.toLowerCase());
    const [path, text] = [`templates/${file}`, templateText(name, draft)];
    if (text.length <= MAX_REQUEST_CHARACTERS) return { path, text, body: null };
    const rest = templateText(name, { ...draft, body: '', encoding: 'text' });
    const body = Buffer.from(draft.body, draft.encoding === 'base64' ? 'base64' : 'utf8');
    return { path, text: rest + stringify({ bodyFile: `${file}.body` }), body };
  });
}

function templateText(
  name: string,
  { subject, headers, body, encoding, how, timeoutMs, options }: PublishDraft,
): string {
  const changed = Object.entries(options).filter(
    ([field, value]) => value !== NO_OPTIONS[field as keyof typeof NO_OPTIONS],
  );
  return stringify({
    jetlab: 'request',
    name,
    subject,
    ...(how !== 'jetstream' && { how }),
    ...(headers.length > 0 && { headers: headersOf(headers) }),
    ...(body !== '' && { body }),
    ...(encoding === 'base64' && { encoding }),
    ...(timeoutMs !== 5_000 && { timeout: `${timeoutMs}ms` }),
    // Keep the options only for a JetStream publish. Otherwise the form ignores them, but a request file would send
    // them.
    ...(how === 'jetstream' && changed.length > 0 && { options: Object.fromEntries(changed) }),
  });
}

function headersOf(pairs: PublishDraft['headers']): Record<string, string | string[]> {
  const all: Record<string, string | string[]> = {};
  for (const [name, value] of pairs) all[name] = Object.hasOwn(all, name) ? [all[name] ?? [], value].flat() : value;
  return all;
}
