import { resolve } from 'node:path';
import { z } from 'zod';
import { assistantGuard } from '#cli/assistant-guard.ts';
import { consumerFields } from '#features/config/model/consumer/fields/all.ts';
import { streamFields } from '#features/config/model/stream/fields/all.ts';
import { fittingRows } from '../../model/answer.ts';
import { plainValues } from '../../model/plain-config.ts';
import { runJetlab } from '../run-jetlab.ts';
import { badInput, tool } from '../tool.ts';

/** The fields that this tool needs from `design lint` and `design advise` with --json. */
interface Linted {
  problems: Found[];
  findings: Found[];
  rulesNotRead?: string;
}
interface Found {
  severity: string;
  line: number;
  text: string;
  rule?: string;
  fixes?: string[];
}
interface Advice {
  assumed: string[];
  proposals: {
    id: string;
    about: string;
    isDone: boolean;
    cost: object;
    streams: { config: Record<string, unknown>; reasons: string[] }[];
    consumers: Record<string, unknown>[];
  }[];
}

export const checkDesign = tool({
  name: 'check_design',
  title: 'Check a design of subjects',
  description: `Lints a plan of subjects, streams and consumers, also against the rules of the team, and proposes streams for it with reasons and cost. Needs no lab, and changes nothing. A design is YAML; streams and consumers may be missing:
version: 1
name: orders
placeholders:
  - { name: region, type: enum, values: [eu, us] } # or string, slug, integer, uuid, date
subjects:
  - { subject: "orders.{region}.created", purpose: An order was placed, durability: loss-critical, rate: 24, size: 1000, keep: 30d, publishers: [checkout], subscribers: [billing] }
streams:
  - { name: ORDERS, subjects: [orders.>], num_replicas: 3, max_age: 30d }
consumers:
  - { stream: ORDERS, durable_name: billing, ack_policy: explicit }`,
  input: z.strictObject({
    text: z.string().max(1_000_000).optional().describe('the design'),
    file: z
      .string()
      .regex(/^[^-].*\.ya?ml$/i)
      .optional()
      .describe('or the path of its file, in the folder of the project'),
    proposal: z.string().optional().describe('show this one of the other proposals'),
  }),
  does: 'reads',
  needs: 'design',
  async run({ text, file, proposal }, { signal, session }) {
    if ((text === undefined) === (file === undefined)) throw badInput('check_design', 'give "text" or "file"');
    const path = file === undefined ? '-' : assistantGuard(session.cli).require(resolve(file));
    const design = async <T>(command: string) =>
      JSON.parse(
        await runJetlab([...session.workspaceFlags, 'design', command, path], { input: text ?? '', signal }),
      ) as T;
    const [linted, { assumed, proposals }] = await Promise.all([design<Linted>('lint'), design<Advice>('advise')]);
    const all = [...linted.problems, ...linted.findings];
    const count = (severity: string) => all.filter((found) => found.severity === severity).length;
    const violations = fittingRows(
      all
        .slice(0, 25)
        .map(({ severity, line, text: what, rule, fixes }) => ({ severity, line, text: what, rule, fixes })),
    );
    const shown = proposals.find(({ id }) => id === proposal) ?? proposals[0];
    return {
      errors: count('error'),
      warnings: count('warning'),
      violations,
      more:
        violations.length < all.length
          ? `${all.length - violations.length} more come when these are corrected.`
          : undefined,
      rulesNotRead: linted.rulesNotRead,
      assumed,
      proposal: shown && {
        id: shown.id,
        about: shown.about,
        cost: shown.cost,
        isInTheDesign: shown.isDone,
        streams: shown.streams.map(({ config, reasons }) => ({ ...plainValues(config, streamFields), reasons })),
        consumers: shown.consumers.map((consumer) => plainValues(consumer, consumerFields)),
      },
      otherProposals: proposals
        .filter((proposal) => proposal !== shown)
        .map(({ id, about, cost }) => ({ id, about, cost })),
    };
  },
});
