import { toErrorData } from '#basics/errors/to-error-data.ts';
import { emptyDesign, type Design } from '#features/design/model/document.ts';
import { printDesign } from '#features/design/model/text/print.ts';
import type { Recent } from '#renderer/features/feature.ts';
import { valueNow } from '#renderer/features/files/value-now.ts';
import type { HostClient } from '#renderer/host/index.ts';
import { navigate } from '#renderer/state/route.ts';
import { announce } from '#renderer/ui/announcer.ts';
import { saveFile } from '#renderer/ui/save-file.ts';
import { toast } from '#renderer/ui/toasts.ts';
import { DESIGNS_PATH, pathOfDesign, type View } from '../designer-path.ts';
import { freeId, idOf } from './design-id.ts';
import { saver } from './design-saver.ts';
import { currentText, useDesign } from './design-state.ts';
import { requestCanvasFocus } from './initial-focus.ts';
import { forgetKept } from './kept-text.ts';
import type { Start } from './starts.ts';
import { editsBetween } from './text-edit.ts';

/** The titles of the designs that are being created, so that a double click makes only one. */
const creating = new Set<string>();

/** Saves the text as a new design under an unused name, and opens it. If the host refuses, shows the error. */
export async function createDesign(host: HostClient, title: string, text: string, view: View = 'map'): Promise<void> {
  if (creating.has(title)) return;
  creating.add(title);
  await shown('Jetlab could not create the design', async () => {
    const id = freeId(idOf(title), await namesOf(host));
    const edits = editsBetween('', text === '' ? '\n' : text);
    for (const [i, edit] of edits.entries()) {
      await host.call('design.save', { id, base: null, edit, more: i < edits.length - 1 });
    }
    announce(`${id} added to the workspace`);
    navigate(pathOfDesign(id, view));
  });
  creating.delete(title);
}

/** Opens a design's file in place. */
export async function openDesignFile(host: HostClient, path: string): Promise<void> {
  navigate(pathOfDesign((await host.call('design.open', { path })).id, 'system'));
}

export async function recentDesigns(host: HostClient): Promise<Recent[]> {
  return (await valueNow(host, 'design.files', null)).flatMap(({ id, path }) =>
    path === undefined ? [] : { icon: 'designer', name: id, path, open: () => openDesignFile(host, path) },
  );
}

export async function newDesign(host: HostClient, title: string, from?: Design, view?: View): Promise<void> {
  await createDesign(host, title, printDesign({ ...(from ?? emptyDesign(title)), name: title }), view);
}

/** Makes a design from a template or sample, and opens it on the canvas. */
export async function startDesign(host: HostClient, start: Start, title = start.name): Promise<void> {
  requestCanvasFocus();
  await newDesign(host, title, start.design(), 'system');
}

/** Saves the open design as a YAML file. */
export function saveToFile(): void {
  const state = useDesign.getState();
  if (state.id === null) return;
  void saveFile(`${state.id}.yaml`, currentText(state));
}

/** Renames a design. Returns `null` on success, or else the error message. */
export async function renameDesign(host: HostClient, id: string, title: string): Promise<string | null> {
  const to = idOf(title);
  if (to === id) return null;
  try {
    await saver.flush();
    await host.call('design.rename', { id, to });
  } catch (thrown) {
    return toErrorData(thrown, 'design.rename').message;
  }
  if (useDesign.getState().id === id) {
    saver.renamed(to);
    useDesign.getState().renamed(to);
    navigate(pathOfDesign(to));
  }
  return null;
}

/** Removes a design from the workspace. The toast offers to undo it. */
export async function removeDesign(host: HostClient, id: string): Promise<void> {
  await shown('Jetlab could not remove the design', async () => {
    if (useDesign.getState().id === id) {
      await saver.flush();
      saver.forget();
    }
    const { path } = (await valueNow(host, 'design.files', null)).find((file) => file.id === id) ?? {};
    const { text } = await host.call('design.remove', { id });
    forgetKept(id);
    if (useDesign.getState().id === id) {
      useDesign.getState().close();
      navigate(DESIGNS_PATH);
    }
    toast({
      tone: 'plain',
      icon: 'trash',
      title: `${id} removed`,
      text: path ? `The file stays at ${path}.` : 'The file is now in the workspace folder designs/removed.',
      action: { label: 'Undo', run: () => void (path ? openDesignFile(host, path) : createDesign(host, id, text)) },
    });
  });
}

async function namesOf(host: HostClient): Promise<string[]> {
  return (await valueNow(host, 'design.files', null)).map((file) => file.id);
}

/** Runs an operation, and shows its error if it fails. */
export async function shown(title: string, run: () => Promise<void>): Promise<void> {
  try {
    await run();
  } catch (thrown) {
    const { message, help } = toErrorData(thrown, 'design');
    toast({ tone: 'down', icon: 'error', title, text: `${message} ${help}` });
  }
}
