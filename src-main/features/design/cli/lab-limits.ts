import { existsSync, readFileSync } from 'node:fs';
import { z } from 'zod';
import { MQTT_STREAMS } from '#basics/nats/mqtt-streams.ts';
import { parseBytes } from '#basics/text/bytes.ts';
import { fileError } from '#basics/text/file-errors.ts';
import { SMALL_FILE } from '#basics/text/file-limit.ts';
import type { LimitedStream } from '#broker/cluster/limits/model/breaches.ts';
import { requireLimits } from '#broker/cluster/limits/model/limit-text.ts';
import { LabLimits } from '#broker/cluster/limits/model/limits.ts';
import { LimitsInFile } from '#broker/cluster/limits/model/written-limits.ts';
import type { Cli } from '#cli/cli.ts';
import { readTextFile } from '#cli/text-file.ts';
import { withValues } from '#features/limits/model/change.ts';
import { readYamlFile } from '#platform/workspace/files/yaml/read-yaml-file.ts';
import { workspaceFiles } from '#platform/workspace/paths.ts';
import { parseJson } from '#platform/workspace/state-rows.ts';
import type { LintLimits } from '../model/lint/lab-limit-rules.ts';

const Bucket = z.looseObject({
  bucket: z.string(),
  storage: z.string().optional(),
  replicas: z.number().optional(),
  maxBytes: z.union([z.string(), z.number()]).optional(),
});
/** The fields of jetlab.yaml that set the account's limits, or that add streams which count against those limits. */
const Project = z.looseObject({
  lab: z
    .looseObject({ limits: LimitsInFile.optional(), nodes: z.number().optional(), mqtt: z.boolean().optional() })
    .default({}),
  buckets: z.array(Bucket).default([]),
  objectStores: z.array(Bucket).default([]),
});
type Project = z.infer<typeof Project>;
const Setup = z.object({ access: z.object({ limits: LabLimits }) });

/**
 * The limits to check designs against: those of jetlab.yaml, or else those that the lab has stored. It reads only
 * files, so that lint needs no running lab.
 *
 * @throws JetlabError `project-file-invalid`
 */
export function readLabLimits({ project, workspaceDir }: Cli): LintLimits | null {
  const declared = project === null ? null : limitsOfProject(project);
  if (declared !== null) return declared;
  const { setup } = workspaceFiles(workspaceDir);
  return existsSync(setup) ? (parseJson(Setup, readFileSync(setup, 'utf8'))?.access.limits ?? null) : null;
}

function limitsOfProject(file: string): LintLimits | null {
  const text = readTextFile(file, SMALL_FILE);
  // Do not parse a jetlab.yaml that has no `limits` key, so that unrelated mistakes in it cannot fail the lint.
  if (!/\blimits\b["']?\s*:/.test(text)) return null;
  const read = readYamlFile<Project>(text, Project, () => []);
  if (read.file === null) throw fileError('project-file-invalid', { file, problems: read.problems });
  const { limits } = read.file.lab;
  if (!limits) return null;
  const declared = withValues({ values: {}, origins: {} }, requireLimits(limits), { from: 'project' });
  return { ...declared, otherStreams: streamsOf(read.file) };
}

/** Returns the streams of a project that its design does not list: those of buckets, object stores and MQTT. */
function streamsOf({ lab: { nodes = 3, mqtt }, buckets, objectStores }: Project): LimitedStream[] {
  const toStream = (prefix: string, { bucket, storage, replicas, maxBytes = 0 }: z.infer<typeof Bucket>) => ({
    name: prefix + bucket,
    storage,
    num_replicas: replicas ?? Math.min(nodes, 3),
    max_bytes: parseBytes(String(maxBytes)),
  });
  return [
    ...buckets.map((bucket) => toStream('KV_', bucket)),
    ...objectStores.map((store) => toStream('OBJ_', store)),
    ...(mqtt ? MQTT_STREAMS.map((name) => ({ name })) : []),
  ];
}
