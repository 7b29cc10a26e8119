import { fileText } from '#basics/text/file-text.ts';
import { importError } from '#features/import/model/errors.ts';
import { createDesign, openDesignFile, shown } from '#renderer/features/design/document/design-files.ts';
import type { HostClient } from '#renderer/host/index.ts';
import { openDialog } from '#renderer/state/dialogs.ts';
import { chooseFile, givenFiles, type Given } from './given.ts';
import { ImportDialog } from './ImportDialog.tsx';
import { readToOpen } from './read-given.ts';

/**
 * Opens the file picker. A Jetlab design file is added to the workspace unchanged. Any other file opens in the import
 * dialog.
 */
export function openFile(host: HostClient): void {
  chooseFile((given) => void openGiven(host, given));
}

/** Like `openFile`, for a file whose path is known. A design opens in place. */
export function openGivenFile(host: HostClient, { path, name, text }: Record<'path' | 'name' | 'text', string>) {
  return openGiven(host, givenFiles([{ path: name, file: new File([text], name) }]), path);
}

/** Like `openFile`, for content that the user dropped or pasted. */
export function openGiven(host: HostClient, given: Promise<Given>, path?: string): Promise<void> {
  return shown('Jetlab could not open the file', async () => take(host, await given, path));
}

/** @throws JetlabError `file-not-text`, `design-not-imported` */
async function take(host: HostClient, given: Given, path?: string): Promise<void> {
  const [first] = given.files;
  const name = given.files.length === 1 ? (first?.path ?? '') : given.name;
  const read = await readToOpen(given);
  if (read === 'design' && path !== undefined) await openDesignFile(host, path);
  else if (read === 'design' && first?.bytes) await createDesign(host, name, fileText(name, first.bytes));
  // A table whose columns were not recognized is not an error, because the dialog asks for their meanings.
  else if (read !== 'design' && read.fault !== null && read.columns === undefined)
    throw importError('design-not-imported', { name, reason: read.fault });
  else openDialog((close) => <ImportDialog host={host} onClose={close} given={given} />);
}
