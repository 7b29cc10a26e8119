import { z } from 'zod';
import { command, topic } from '#platform/protocol/contract.ts';
import { RequestOutcome } from '../model/request/outcome.ts';
import { MAX_REQUEST_CHARACTERS } from '../model/request/request-file.ts';
import { SECRET_FIELD_NAME } from '../model/request/secret-fields.ts';

/** The path of a file, relative to the folder of requests or of mocks: `orders/create.yaml`. */
export const path = z
  .string()
  .max(1_000)
  .regex(/^(?!\/)(?!.*(?:^|\/)\.\.?(?:\/|$))[^\\:]+\.ya?ml$/i, 'a path below the folder, such as orders/create.yaml');
export const text = z.string().max(MAX_REQUEST_CHARACTERS);
const secretName = z.string().regex(SECRET_FIELD_NAME, 'a name of letters, digits and _');
const Problem = z.object({ line: z.number(), column: z.number(), field: z.string(), text: z.string() });
/** The errors (`problems`) and warnings (`remarks`) for the text of a request or mock file. */
export const Checked = z.object({ problems: z.array(Problem), remarks: z.array(Problem) });

/**
 * The contract for request files: YAML files that describe messages to send and the expected results. They belong to
 * the project, or to the workspace if it has no project.
 */
export const request = {
  'request.files': topic({
    past: 'live',
    params: z.null(),
    value: z.object({
      folder: z.string(),
      files: z.array(z.string()),
      /** The environments of the project. */
      environments: z.array(z.object({ name: z.string(), context: z.string().nullable() })),
      /**
       * A counter that increases when the folder of requests changes, so that a window knows when to read a file again.
       */
      change: z.number().int(),
    }),
  }),
  /** Reads a request file. `version` identifies its text; pass it as `base` to `request.save`. */
  'request.read': command({
    effect: 'local',
    input: z.object({ path }),
    output: z.object({ text, version: z.string() }),
  }),
  /**
   * Saves a request file. Refused with `request-changed` if the file no longer has the version `base`, which is `null`
   * for a new file.
   */
  'request.save': command({
    effect: 'local',
    input: z.object({ path, text, base: z.string().nullable() }),
    output: z.object({ version: z.string() }),
  }),
  'request.remove': command({ effect: 'local', input: z.object({ path }), output: z.null() }),
  /** Returns the errors and warnings for the text of a request file. With `path`, each `bodyFile` is checked too. */
  'request.check': command({
    effect: 'local',
    input: z.object({ text, path: path.optional() }),
    output: Checked.extend({ version: z.string() }),
  }),
  /** The completions at a position in a text. A completion replaces the text between `from` and that position. */
  'request.complete': command({
    effect: 'local',
    input: z.object({ text, position: z.number().int().min(0) }),
    output: z.object({
      from: z.number().int(),
      options: z.array(
        z.object({
          label: z.string(),
          detail: z.string().exactOptional(),
          info: z.string().exactOptional(),
          apply: z.string().exactOptional(),
        }),
      ),
    }),
  }),
  /**
   * Stores a secret for request files in the keychain; `null` removes it. The secret is read only to send a request.
   */
  'request.keepSecret': command({
    effect: 'local',
    input: z.object({ name: secretName, secret: z.string().min(1).max(20_000).nullable() }),
    output: z.null(),
  }),
  /**
   * Masks these values from now on in the calls of mocks and in the last errors of services, and the secrets also in
   * exports. The host keeps them only in memory. The caller sends them, because the host cannot read its variables.
   */
  'request.hide': command({
    effect: 'local',
    input: z.object({ env: z.record(z.string(), z.string()), secret: z.record(z.string(), z.string()) }),
    output: z.null(),
  }),
  /** Returns a value with the known secrets masked in its texts. */
  'request.withoutSecrets': command({ effect: 'read', input: z.json(), output: z.json() }),
  /**
   * Sends the request as it is in `text`, with the variables of the environment. `callOf` marks a direct call of a
   * service's endpoint. If the subject has no schema, the body must then match the schema that the endpoint reports.
   * Such a run is not saved in the history, because it belongs to no file.
   */
  'request.run': command({
    effect: 'write',
    input: z.object({
      path,
      text,
      environment: z.string().nullable(),
      callOf: z.object({ service: z.string(), endpoint: z.string() }).optional(),
    }),
    output: RequestOutcome,
  }),
  /**
   * Sends the saved requests of a folder, such as `orders/`; an empty name means all folders. A file can use the values
   * that earlier files have saved with `keep`. Sends nothing if any file has a mistake. The result lists the skipped
   * files: `others` are YAML files that are not requests, and `unread` are links, hidden files and the like.
   * `remarks` are the warnings for the text of a file.
   */
  'request.runFolder': command({
    effect: 'write',
    input: z.object({ folder: z.string().max(1_000), environment: z.string().nullable() }),
    output: z.object({
      sent: z.array(z.object({ file: z.string(), outcome: RequestOutcome, remarks: z.array(Problem) })),
      others: z.array(z.string()),
      unread: z.array(z.string()),
    }),
  }),
  /**
   * The results of the last 20 runs of a request file on this target, newest first. It includes runs from the window
   * and from the command line.
   */
  'request.outcomes': topic({ past: 'live', params: z.object({ path }), value: z.array(RequestOutcome) }),
  /**
   * Counts the saved templates of the Publish form in this workspace. For a project, also counts the templates of the
   * default lab, which has no project.
   */
  'request.templates': command({ effect: 'local', input: z.null(), output: z.object({ count: z.number().int() }) }),
  /** Writes the templates of the Publish form as request files. A template that already has a file is skipped. */
  'request.adoptTemplates': command({
    effect: 'local',
    input: z.null(),
    output: z.object({ files: z.array(z.string()) }),
  }),
};
