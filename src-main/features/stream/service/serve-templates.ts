import { commandError } from '#basics/errors/command-errors.ts';
import { Cell } from '#platform/rpc/cell.ts';
import { serve, type Served } from '#platform/rpc/serve.ts';
import type { LabStore } from '#platform/workspace/lab-store.ts';
import { template } from '../contract/template.ts';
import type { ConfigTemplate } from '../model/template.ts';
import { CONFIG_TEMPLATES_KEY } from './store-keys.ts';

const MAX_TEMPLATES = 200;

/** Configurations that the user keeps in the workspace as templates for new ones. */
export function serveTemplates(store: LabStore): Served<typeof template> {
  const list = new Cell<ConfigTemplate[]>(store.read(CONFIG_TEMPLATES_KEY) ?? []);
  const write = (next: ConfigTemplate[]): null => {
    store.write(CONFIG_TEMPLATES_KEY, next);
    list.set(next);
    return null;
  };
  const without = (gone: Pick<ConfigTemplate, 'kind' | 'name'>): ConfigTemplate[] =>
    list.value.filter((item) => item.kind !== gone.kind || item.name !== gone.name);
  return serve(template, {
    'template.list': () => list,
    'template.save': (kept) => {
      const others = without(kept);
      if (others.length >= MAX_TEMPLATES)
        throw commandError('not-allowed', {
          reason: `you already have ${MAX_TEMPLATES} templates`,
          wayOut: 'Remove a template first.',
        });
      return write([...others, { ...kept, savedAt: Date.now() }].toSorted((a, b) => a.name.localeCompare(b.name)));
    },
    'template.remove': (gone) => write(without(gone)),
  });
}
