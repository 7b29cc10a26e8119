import { z } from 'zod';
import { ConnectionId } from '#basics/nats/connection.ts';
import { Asset } from '#features/diagnosis/model/asset.ts';
import { command, topic } from '#platform/protocol/contract.ts';

export const WindowAction = z.enum([
  'new-window',
  'open-file',
  'open-folder',
  'zoom-in',
  'zoom-out',
  'zoom-reset',
  'full-screen',
  'reload',
  'developer-tools',
  'about',
  'open-logs',
  'manual',
  'changelog',
  'quit',
]);
export type WindowAction = z.infer<typeof WindowAction>;

/** Something that the user opened with the app: a file, a link `jetlab://open/…`, or a notification. */
export const Opened = z.discriminatedUnion('kind', [
  /**
   * A link. `path` is the part after `jetlab://open`, such as `/streams/ORDERS`. The page navigates only to screens
   * that exist.
   */
  z.object({ kind: z.literal('link'), path: z.string() }),
  z.object({ kind: z.literal('recording'), path: z.string() }),
  /** A file that a feature reads itself, such as a case. */
  z.object({ kind: z.literal('file'), path: z.string() }),
  z.object({ kind: z.literal('folder'), path: z.string() }),
  /** An entry of the system's menu for an action of the page. */
  z.object({ kind: z.literal('action'), id: z.string() }),
  /** A design or an experiment. */
  z.object({ kind: z.literal('text'), path: z.string(), name: z.string(), text: z.string() }),
  /**
   * A clicked notification. `about` is its asset, or `null` for the list of all findings. `site` is its target, or
   * `null` for the lab.
   */
  z.object({ kind: z.literal('finding'), about: Asset.nullable(), site: ConnectionId.nullable() }),
]);
export type Opened = z.infer<typeof Opened>;

/**
 * A page's report to the desktop app. `drawn`: the page has rendered, and shows this many characters of text.
 * `covered`: it has content, but its window is behind others, so Chromium draws nothing.
 */
export const PageReport = z.object({ state: z.enum(['drawn', 'covered']), characters: z.number().int().min(1) });
export type PageReport = z.infer<typeof PageReport>;

/** Unsaved work that exists only in a page, such as the edited text of a request. */
export const UnsavedWork = z.object({ name: z.string(), survivesReload: z.boolean() });
export type UnsavedWork = z.infer<typeof UnsavedWork>;

const Path = z.object({ path: z.string().min(1).max(4_096) });

/**
 * The contract for the native window that contains a page. Only the desktop app implements it, once for each of its
 * windows. In a browser `window.value` is `null`, and the page offers none of these functions.
 */
export const window = {
  'window.value': topic({
    past: 'live',
    params: z.null(),
    value: z
      .object({
        /** Whether the system shows a menu bar for the app, as on macOS. Elsewhere the page has a menu button. */
        hasMenu: z.boolean(),
        /** Whether the cluster stops when the app quits. It does not stop if another process runs the cluster. */
        endsCluster: z.boolean(),
        /** Whether the app opens when the user logs in; `null` if it cannot do that on this system. */
        opensAtLogin: z.boolean().nullable(),
        /** The serial number of the last file, link or menu action that the page has not taken yet; 0 if none waits. */
        opened: z.number().int(),
        /** Whether one of those needs the window to show the lab. */
        needsLab: z.boolean(),
      })
      .nullable(),
  }),
  'window.act': command({ effect: 'local', input: z.object({ act: WindowAction }), output: z.null() }),
  'window.openAtLogin': command({ effect: 'local', input: z.object({ isOn: z.boolean() }), output: z.null() }),
  /** Returns the files and links that the user opened. */
  'window.takeOpened': command({ effect: 'local', input: z.null(), output: z.array(Opened) }),
  /** If no report arrives in time, the app offers the browser. */
  'window.reportPage': command({ effect: 'local', input: PageReport, output: z.null() }),
  /** Starts the app for another workspace, or brings its window to the front. `path` is the screen to show. */
  'window.openWorkspace': command({
    effect: 'local',
    input: z.object({ workspace: Path.shape.path, path: z.string().regex(/^\/[^\s#?]*$/) }),
    output: z.null(),
  }),
  /** Asks where to save a file. `null` if the user cancels. The user has agreed to replace a file at that path. */
  'window.saveAs': command({
    effect: 'local',
    input: z.object({ name: z.string().min(1).max(1_024) }),
    output: Path.nullable(),
  }),
  /** Writes a piece of a file that `window.saveAs` has named. The file appears only with `after: 'keep'`. */
  'window.write': command({
    effect: 'local',
    input: Path.extend({ base64: z.string(), after: z.enum(['more', 'keep', 'discard']) }),
    output: z.null(),
  }),
  'window.showInFolder': command({ effect: 'local', input: Path, output: z.null() }),
  /** Sets the page's unsaved work. The app asks the user before it closes or reloads a window that has some. */
  'window.setUnsaved': command({ effect: 'local', input: z.object({ work: z.array(UnsavedWork) }), output: z.null() }),
  /** If loading another page would lose unsaved work, asks the user whether the window may do so. */
  'window.confirmLoad': command({ effect: 'local', input: z.null(), output: z.boolean() }),
};
