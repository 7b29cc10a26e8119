import { existsSync, readFileSync } from 'node:fs';
import { z } from 'zod';
import type { Cli } from '#cli/cli.ts';
import { readTextFile } from '#cli/text-file.ts';
import { requireLimits } from '#domain/limits/limit-text.ts';
import { LabLimits } from '#domain/limits/limits.ts';
import { LimitsInFile } from '#domain/limits/written-limits.ts';
import { fileError } from '#domain/text/file-errors.ts';
import { SMALL_FILE } from '#domain/text/file-limit.ts';
import { withValues } from '#features/limits/model/change.ts';
import { readYamlFile } from '#platform/workspace/files/yaml/read-yaml-file.ts';
import { workspaceFiles } from '#platform/workspace/paths.ts';
import { parseJson } from '#platform/workspace/state-rows.ts';

const Project = z.looseObject({ lab: z.looseObject({ limits: LimitsInFile.optional() }).default({}) });
const Setup = z.object({ access: z.object({ limits: LabLimits }) });

/**
 * The limits to check designs against: those of jetlab.yaml, or else those that the lab has stored. It reads only
 * files, so that lint needs no running lab.
 *
 * @throws JetlabError `project-file-invalid`
 */
export function readLabLimits({ project, workspaceDir }: Cli): LabLimits | null {
  const declared = project === null ? null : limitsOfProject(project);
  if (declared !== null) return declared;
  const { setup } = workspaceFiles(workspaceDir);
  return existsSync(setup) ? (parseJson(Setup, readFileSync(setup, 'utf8'))?.access.limits ?? null) : null;
}

function limitsOfProject(file: string): LabLimits | null {
  const text = readTextFile(file, SMALL_FILE);
  // Do not parse a jetlab.yaml that has no `limits` key, so that unrelated mistakes in it cannot fail the lint.
  if (!/\blimits\b["']?\s*:/.test(text)) return null;
  const read = readYamlFile<z.infer<typeof Project>>(text, Project, () => []);
  if (read.file === null) throw fileError('project-file-invalid', { file, problems: read.problems });
  const { limits } = read.file.lab;
  return limits ? withValues({ values: {}, origins: {} }, requireLimits(limits), { from: 'project' }) : null;
}
