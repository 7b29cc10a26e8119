import { formatCountOf } from '#basics/text/count.ts';
import { bundled, type Hop } from '../system/drawing.ts';
import { consumerElement, type Route, type System } from '../system/system.ts';

/** By default, Mermaid refuses more than 500 edges or 50,000 characters, so the export stays below both limits. */
const MAX_LINES = 480;
const MAX_TEXT = 49_000;

/** The levels of detail of the flowchart, from the most detailed to the least. */
const FORMS = ['subjects', 'domains', 'teams'] as const;

/**
 * Exports a Mermaid flowchart from publishers to readers. If the system is too large for Mermaid, subjects are
 * collapsed into groups.
 */
export function mermaid(system: System): string {
  let text = '';
  for (const form of FORMS) {
    const { lines, edges } = chart(system, form);
    text = `${lines.join('\n')}\n`;
    if (edges <= MAX_LINES && text.length <= MAX_TEXT) break;
  }
  return text;
}

function chart(
  { routes, stores, subjects, bucketUses, handlers }: System,
  form: (typeof FORMS)[number],
): { lines: string[]; edges: number } {
  const lines = ['flowchart LR'];
  const ids = new Map<string, string>();
  const node = (key: string, label: string, open: string, close: string): string => {
    let id = ids.get(key);
    if (id === undefined) {
      id = `n${ids.size}`;
      ids.set(key, id);
      lines.push(`  ${id}${open}"${mermaidText(label)}"${close}`);
    }
    return id;
  };
  const service = (side: string, service: Route['reader']): string | null => {
    if (service === null) return null;
    const name = form === 'teams' ? (service.group ?? service.owner ?? service.name) : service.name;
    // In a flow, a service joins its inputs with its outputs.
    const key = `${handlers.length > 0 ? 'service' : side} ${name}`;
    return service.isExternal ? node(key, name, '[[', ']]') : node(key, name, '([', '])');
  };
  for (const [at, [domain, own]] of [
    ...Map.groupBy(subjects, (subject) => subject.group ?? subject.domain),
  ].entries()) {
    if (form !== 'subjects') node(`domain ${domain}`, `${domain}: ${formatCountOf(own.length, 'subject')}`, '[', ']');
    else {
      lines.push(`  subgraph d${at}["${mermaidText(domain)}"]`);
      for (const { name } of own) node(`subject ${name}`, name, '[', ']');
      lines.push('  end');
    }
  }
  for (const { name, label } of stores) node(`stream ${name}`, label, '[(', ')]');
  const hops = routes.flatMap((route): Hop[] => {
    const { subject, consumer } = route;
    const last = route.stores.at(-1);
    const keys = [
      service('publisher', route.publisher),
      ids.get(form === 'subjects' ? `subject ${subject.name}` : `domain ${subject.group ?? subject.domain}`),
      ...route.stores.map(({ name }) => ids.get(`stream ${name}`)),
      form === 'subjects' && last && consumer ? node(consumerElement(last, consumer), consumer.name, '{{', '}}') : null,
      service('reader', route.reader),
    ].filter((key) => typeof key === 'string');
    return keys.slice(1).map((to, at) => ({ from: keys[at] ?? '', to, route, isCore: !last }));
  });
  const edges = bundled(hops).map(
    ({ from, to, isCore, isCritical }) => `  ${from} ${isCore ? '-.->' : isCritical ? '==>' : '-->'} ${to}`,
  );
  const uses = new Set(
    bucketUses.map(({ service: user, store, use }) => {
      const bucket = ids.get(`stream ${store.name}`);
      return use === 'put'
        ? `  ${service('publisher', user)} -->|put| ${bucket}`
        : `  ${bucket} -->|watch| ${service('reader', user)}`;
    }),
  );
  return { lines: [...lines, ...edges, ...uses], edges: edges.length + uses.size };
}

/**
 * Escapes a text with entities for a quoted Mermaid label. An empty label is a syntax error, and "direction LR" would
 * be read as a statement.
 */
export function mermaidText(text: string): string {
  return text.replace(/[#"<>&\n\r;`%\\$]|(?<=direction)\s/g, (letter) => `#${letter.codePointAt(0) ?? 0};`) || ' ';
}
