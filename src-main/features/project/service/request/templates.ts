import type { Host } from '#features/contracts.ts';
import type { SavedTemplate } from '#features/message/model/publish.ts';
import { PUBLISH_TEMPLATES_KEY } from '#features/message/service/store-keys.ts';
import { LabStore } from '#platform/workspace/lab-store.ts';
import { workspaceFiles } from '#platform/workspace/paths.ts';
import { defaultWorkspaceOf } from '#platform/workspace/project-folder.ts';

/**
 * Returns the templates that were saved in the Publish form. For a project's workspace, also includes the templates of
 * the default workspace.
 */
export async function templatesFor(host: Host, workspace: string): Promise<SavedTemplate[]> {
  let own: SavedTemplate[] = [];
  host.watch('publish.saved', null, ({ templates }) => (own = templates))();
  const earlier = defaultWorkspaceOf(workspace) === workspace ? [] : await templatesIn(defaultWorkspaceOf(workspace));
  return [...own, ...earlier.filter(({ name }) => !own.some((item) => item.name === name))];
}

async function templatesIn(workspace: string): Promise<SavedTemplate[]> {
  // Import the database driver lazily, because CLI commands for remote servers also load this module, and use no
  // database.
  const { default: Database } = await import('better-sqlite3');
  try {
    const opened = new Database(workspaceFiles(workspace).database, { readonly: true, fileMustExist: true });
    using _closing = { [Symbol.dispose]: () => opened.close() };
    return new LabStore(opened).read(PUBLISH_TEMPLATES_KEY) ?? [];
  } catch {
    // A workspace whose lab has never run has no database, and so no templates.
    return [];
  }
}
