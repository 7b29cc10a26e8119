import { pageKind, type FileKind } from '#cli/output-file.ts';
import { Design } from '../model/document.ts';
import { EXPORTS, type ExportFormat } from '../model/export/index.ts';
import { parseDesign } from '../model/text/parse.ts';

export const DESIGN_KIND: FileKind = { name: 'a design', own: { test: isDesign } };

/** @param before what stands before the first sentence of generated code, and `after` what follows it */
const generated = (before: string, after = ''): RegExp =>
  new RegExp(
    String.raw`^${before}ubjects of .*\. Generated from the design\. Change the design, not this file\.${after}`,
  );

/** For each export: what only this export has, and how its syntax begins a comment. */
const SIGNS: Record<ExportFormat, { own?: FileKind['own']; comment?: string }> = {
  'nats-cli': { own: /^#!\/bin\/sh\nset -eu\ndir=\$\(mktemp -d\)\ntrap 'rm -rf "\$dir"' EXIT\n\nnats /, comment: '#' },
  'server-conf': { own: /^# .*: include it in nats-server\.conf\. Passwords are taken from the environment\.\n/ },
  nack: { comment: '#' },
  terraform: { own: /^# The provider takes the addresses of the servers from NATS_URL\.\n/, comment: '#' },
  asyncapi: {
    own: /^\{\n {2}"asyncapi": "3\.0\.0",\n[^]*\n {2}"channels": \{(?:\}|\n {4}"([^"]+)": \{\n[^]*?"#\/components\/messages\/\1Message")/,
  },
  typescript: { own: generated('// S', '\n\n') },
  go: { own: generated('// Package subjects has the s') },
  python: { own: generated('"""S') },
  csharp: { own: generated('// S', '\n#nullable') },
  java: { own: generated(String.raw`(?:.*\n){3}/\*\* S`) },
  rust: { own: generated('//! S') },
  markdown: {
    own: /^# .*\n\n(?:[^#\n].*\n+)*## .*\n\n\| Subject \| Purpose \| Kind \| Durability \| Retention \| Stored in \| Rate \|/,
    comment: '<!--',
  },
  audit: { own: /^# Audit of .*\n\n(?:\|.*\n)*\n?Loss-tolerant: / },
  svg: { own: /^<svg [^>]*role="img"><title>System map of / },
  html: { own: pageKind('', 'System map of ').own },
  mermaid: { own: /^flowchart LR\n {2}(?:subgraph d0\["|n0[[({]+")/, comment: '%%' },
  c4: { own: /^C4Container\n[^]*\nSystem_Boundary\(nats, "NATS JetStream"\)/, comment: '%%' },
  'c4-plantuml': { own: /^@startuml\n[^]*\nSystem_Boundary\(nats, "NATS JetStream"\)/, comment: "'" },
  experiment: { own: /^explanation: "Made from the design /m, comment: '#' },
};

export function exportKind(format: ExportFormat | 'design'): FileKind {
  if (format === 'design') return DESIGN_KIND;
  const { own, comment } = SIGNS[format];
  const mark = `${comment} Written by jetlab design export, format ${format}${comment === '<!--' ? ' -->' : ''}`;
  return { name: `an export of a design (${EXPORTS[format].title})`, ...(own && { own }), ...(comment && { mark }) };
}

/** Other YAML has `version` and `name` too, so a design must have only fields of designs, and plan something. */
function isDesign(text: string): boolean {
  const fields = Array.from(text.matchAll(/^([\w-]+):/gm), ([, field = '']) => field);
  if (fields.length === 0 || !fields.every((field) => field in Design.shape || field.startsWith('x-'))) return false;
  if (/^version: 1\nname: (?:.*\n$|[^]*\n(?:subjects:\n {2}- subject|streams:\n {2}- name): )/.test(text)) return true;
  const { design, problems } = parseDesign(text);
  if (design === null || problems.some(({ severity }) => severity === 'error')) return false;
  const { subjects, streams, consumers, mappings, roles, schemas, services = [] } = design;
  const plans = (...lists: unknown[][]) => lists.some((list) => list.length > 0);
  return plans(subjects, streams, consumers, mappings) || (problems.length === 0 && plans(roles, schemas, services));
}
