import { doubtOfSchema } from '#features/message/service/payload/schema/schema-doubt.ts';
import { whyUnusable } from '#features/message/service/payload/schema/schema-registry.ts';
import type { FolderGuard } from '#platform/workspace/files/folder-guard.ts';
import type { YamlProblem } from '#platform/workspace/files/yaml/read-yaml-file.ts';
import type { Project } from '../read-project.ts';
import { readSchemas } from './project-schemas.ts';

/** Finds the schemas of a project that cannot be used (`problems`), or that check less than they seem to (`remarks`). */
export function checkSchemas(project: Project, guard: FolderGuard): Record<'problems' | 'remarks', YamlProblem[]> {
  const { rules, problems } = readSchemas(project, guard);
  const remarks = rules.flatMap((rule) =>
    rule.kind === 'unread' && !problems.some((problem) => problem.includes(rule.reason))
      ? `${rule.pattern} is not checked against ${rule.from}: ${rule.reason}`
      : [],
  );
  for (const rule of rules.filter((one) => one.kind === 'json')) {
    const [reason, doubt] = [whyUnusable(rule), rule.schemas.map(doubtOfSchema).find(Boolean)];
    if (reason !== null) problems.push(`Jetlab cannot use the schema of ${rule.pattern} in ${rule.from}: ${reason}`);
    else if (doubt) remarks.push(`${rule.pattern} is not fully checked against ${rule.from}: ${doubt}`);
  }
  const { line } = project.sourceOf('schemas');
  const placed = (text: string): YamlProblem => ({ line, column: 1, field: 'schemas', text: text.replace(/\.$/, '') });
  return { problems: problems.map(placed), remarks: remarks.map(placed) };
}
