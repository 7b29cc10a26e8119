import { z } from 'zod';
import { Callout } from '#broker/cluster/access/model/callout.ts';
import { JoinedShape, LabSize } from '#broker/cluster/lab/model/lab-shape.ts';
import { LimitsInFile } from '#broker/cluster/limits/model/written-limits.ts';
import { ServerVersion } from '#broker/cluster/server/model/server-version.ts';
import { ProjectPrograms } from '#features/program/model/runner.ts';
import { TrySettings } from '#features/program/model/try-settings.ts';
import { BucketName, Path, ProjectBucket, ProjectObjectStore } from './bucket-file.ts';
import { ProjectListeners } from './lab-listeners.ts';
import { ProjectLogins } from './logins.ts';
import { Variables } from './request/request-file.ts';

const Environment = z.object({
  context: z.string().min(1).optional().describe('a connection, as --context takes it. Without it, the lab'),
  variables: Variables.default({}),
});

const Schema = z.object({
  file: Path.describe('a JSON Schema, a .proto file, or an AsyncAPI document, which names its subjects itself'),
  subject: z.string().min(1).max(4_096).optional().describe('wildcards are allowed'),
  bucket: BucketName.optional().describe('in place of subject: for the values of this bucket'),
  key: z.string().min(1).max(4_096).default('>').describe('only for these keys; wildcards are allowed'),
  type: z.string().min(1).max(512).optional().describe('the message of a .proto file, unless it has only one'),
});

/**
 * The schema of `jetlab.yaml`, which describes the lab of a project folder, so that everybody who has the folder can
 * start the same lab.
 */
export const ProjectFile = z.object({
  jetlab: z.literal('project'),
  version: z.literal(1).default(1),
  name: z.string().min(1).max(100).optional().describe('the name of the folder, unless given'),
  lab: z
    .object({
      nodes: LabSize.optional().describe('3, unless given'),
      shape: JoinedShape.optional().describe('several regions or edges, in place of nodes'),
      server: ServerVersion.optional().describe("the version of nats-server, such as '2.12'"),
      ports: z
        .union([z.literal('auto'), z.number().int().min(1_024).max(4_992)])
        .optional()
        .describe('the first client port; auto takes the next free ones from 4222 on'),
      limits: LimitsInFile.optional().describe('limits of the account and the servers, as production has them'),
      callout: z.union([z.boolean(), Callout]).optional().describe('ask your auth callout service about logins'),
      config: Path.optional().describe('a file with lines for the configuration of every server'),
      ...ProjectListeners.shape,
    })
    .default({}),
  logins: ProjectLogins.optional(),
  design: Path.optional().describe('streams, consumers, mappings and roles'),
  buckets: z.array(ProjectBucket).max(200).default([]),
  objectStores: z.array(ProjectObjectStore).max(200).default([]),
  messages: z.array(Path).max(200).default([]).describe('requests that are sent once to a new lab: files or folders'),
  schemas: z.array(Schema).max(2_000).default([]).describe('what payloads must be, besides what the design says'),
  requests: Path.default('requests'),
  mocks: Path.default('mocks'),
  programs: ProjectPrograms.default({}).describe('what jetlab up starts'),
  try: TrySettings.optional().describe('what jetlab try plays, and what it allows'),
  environments: z
    .record(z.string().regex(/^[\w-]{1,64}$/, 'a name of letters, digits, - and _'), Environment)
    .default({}),
});
export type ProjectFile = z.infer<typeof ProjectFile>;
