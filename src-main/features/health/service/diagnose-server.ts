import { notChecked, toFigures } from '#basics/check/check-result.ts';
import { isJetlabError } from '#basics/errors/errors.ts';
import { formatBytes } from '#basics/text/bytes.ts';
import { formatFew } from '#basics/text/count.ts';
import { labError } from '#broker/cluster/lab/model/errors.ts';
import type { Asset } from '#features/diagnosis/model/asset.ts';
import type { Finding, Verdict } from '#features/diagnosis/model/finding.ts';
import { advice } from '#features/diagnosis/model/format.ts';
import { verdictOf } from '#features/diagnosis/model/rule.ts';
import { hasNoJetStream } from '#features/target/service/find-streams.ts';
import type { ClusterSnapshot } from '../model/cluster-snapshot.ts';
import { judgeHealth } from '../model/judge-health.ts';
import { withoutBeginning } from '../model/report.ts';

/**
 * Diagnoses an asset. If no stream has the given name, tries it as a server name, because remote servers can have any
 * name.
 */
export async function orServer(
  asset: Asset,
  diagnose: () => Promise<Verdict>,
  onServer: (name: string) => Promise<Verdict>,
): Promise<Verdict> {
  if (asset.kind === 'node') return onServer(asset.node);
  try {
    return await diagnose();
  } catch (error) {
    if (asset.kind !== 'stream' || !(isJetlabError(error, 'stream-not-found') || hasNoJetStream(error))) throw error;
    return onServer(asset.stream).catch(() => Promise.reject(error));
  }
}

/**
 * Diagnoses a server outside the lab by the health checks.
 *
 * @throws JetlabError `node-unknown`
 */
export function diagnoseServer(snapshot: ClusterSnapshot, node: string): Verdict {
  const members = snapshot.groups.flatMap((group) => group.members.map((member) => member.node));
  const known = [...new Set([...snapshot.nodes.map(({ name }) => name), ...members])];
  if (!known.includes(node)) throw labError('node-unknown', { node, known });
  const { at, findings, checks } = judgeHealth(snapshot, { only: { kind: 'node', node } }).report;
  const { varz, jsz } = snapshot.nodes.find(({ name, isOfLeaders }) => name === node && !isOfLeaders) ?? {};
  const isSeen = snapshot.nodes.every(({ isOfLeaders }) => !isOfLeaders);
  const unseen = notChecked(
    'Its health, load and limits',
    isSeen ? 'it did not answer' : 'only a login of the system account can read them',
  );
  const noCause: Finding = {
    code: 'node.fine',
    severity: 'info',
    cause: `No cause found for ${node}.`,
    evidence: [],
    effect: 'Of the checks that could be made, none found anything.',
    ways: [],
  };
  const streams = snapshot.groups.filter(
    (group) => group.kind === 'stream' && group.members.some((member) => member.node === node),
  );
  const behind = streams.filter(({ members: all }) =>
    all.some((member) => member.node === node && member.role === 'catching-up'),
  );
  const late: Finding = {
    code: 'node.behind',
    severity: 'warning',
    cause: `${node} is reported as not current in ${formatFew(behind.map(({ label }) => label))}.`,
    evidence: toFigures({ 'Streams in which it is not current': `${behind.length} of ${streams.length}` }),
    effect: varz ? 'It cannot lead them until it has caught up.' : 'It may be down, cut off or catching up.',
    ways: [advice('Check that it runs, and its routes and disk')],
  };
  const found = [...findings.map((finding) => withoutBeginning(finding, at)), ...(behind.length > 0 ? [late] : [])];
  return verdictOf({
    about: node,
    at,
    findings: found.length === 0 ? [noCause] : found,
    facts: toFigures({
      ...(varz && { version: varz.version, connections: varz.connections, mem: formatBytes(varz.mem) }),
      ...(jsz && { storage: formatBytes(jsz.storage) }),
      'Reported streams with a replica there': streams.length,
    }),
    checks: varz
      ? checks.flatMap(({ code, title, detail }) =>
          detail
            ? { code, ...detail, ...(detail.result === 'ruled-out' && { text: `${title}: not found for ${node}.` }) }
            : [],
        )
      : [{ code: 'node.unseen', ...unseen }],
  });
}
