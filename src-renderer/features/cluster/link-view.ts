import type { Injection } from '#broker/cluster/fault/model/fault.ts';
import type { LabSite } from '#broker/cluster/lab/model/lab-shape.ts';
import type { JoinSnapshot, LinkSnapshot } from '#broker/cluster/lab/model/lab.ts';
import type { NodeSnapshot, NodeState } from '#broker/cluster/lab/model/node.ts';
import { markLink, siteTarget, stops, touching, type LinkMark } from '#renderer/features/fault/index.ts';
import type { IconName } from '#renderer/ui/Icon.tsx';
import { lasting, latency } from '#renderer/ui/times.ts';
import type { LinkShape } from './link-path.ts';
import type { Cluster } from './use-cluster.ts';

export interface LinkView {
  shape: LinkShape;
  tone: 'plain' | 'gone' | 'cut' | 'fault' | 'accent' | 'unknown';
  icon: IconName;
  /** The label on the line. */
  label: string;
  /** Whether the label is a number, which uses the data font. */
  figure: boolean;
  /** A sentence for the inspector and for assistive technology. */
  sentence: string;
}

/** Formats a round-trip time, such as "0.3 ms". A time that would round to zero gives "< 0.1 ms". */
export function formatRtt(ms: number | null): string {
  return ms !== null && ms < 0.05 ? '< 0.1 ms' : latency(ms);
}

/** A node at the end of a link. For a past moment its state may not be known. */
type LinkEnd = NodeSnapshot & { isKnown?: boolean };

type Connection = Omit<LinkSnapshot, 'proxyPort' | 'targetPort'>;

type JoinedCluster = Pick<Cluster, 'lab' | 'faults' | 'now'> & { nodes: readonly LinkEnd[] };

/**
 * Returns how to draw all connections between two sites, which are shown as one line. A site counts as up while one of
 * its nodes is.
 */
export function viewJoin(join: JoinSnapshot, { nodes, lab, faults, now }: JoinedCluster): LinkView {
  const sites = lab.sites ?? [];
  const ends = sites.flatMap((site) => {
    const own = nodes.filter(({ name }) => site.nodes.includes(name));
    const shown = own.find(({ state }) => state.at === 'ready') ?? own.find(({ state }) => hasProcess(state)) ?? own[0];
    return shown ? [{ ...shown, name: site.name }] : [];
  });
  const whole = siteTarget(sites, join.from);
  const view = viewLink(join, ends, now, markLink(faults, whole, now));
  if (view.tone !== 'plain' && view.tone !== 'accent') return view;
  const partly = touching(faults, whole.links);
  if (partly.length === 0 && (join.route !== 'half' || !join.connections)) return view;
  return viewPart(join, partly, nodes, sites);
}

/** Returns how to draw the line between two sites when only some nodes have a working connection to the other site. */
function viewPart(
  join: JoinSnapshot,
  partly: readonly Injection[],
  nodes: readonly NodeSnapshot[],
  sites: readonly LabSite[],
): LinkView {
  const dialing = sites.filter(({ name }) => name === join.from || (join.kind === 'gateway' && name === join.to));
  const apart = dialing
    .flatMap((site) => site.nodes)
    .filter((node) => hasProcess(nodes.find(({ name }) => name === node)?.state))
    .filter((node) => join.connections?.some(({ from }) => from === node) === false);
  const [fault] = partly;
  const isCut = partly.some((item) => stops(item) !== null);
  const label =
    fault === undefined
      ? `${apart.join(', ')} not connected`
      : partly.length === 1
        ? fault.title
        : `${partly.length} faults`;
  const reported = [
    ...partly.map(({ title }) => `A fault affects some of the connections: ${title}.`),
    apart.length === 0 ? '' : `Not connected with the other site: ${apart.join(', ')}.`,
    `The others connect ${join.from} and ${join.to}, round trip ${formatRtt(join.rttMs)}.`,
  ];
  return {
    shape: partly.length === 0 || isCut ? 'whole' : 'wave',
    tone: partly.length === 0 ? 'accent' : isCut ? 'cut' : 'fault',
    icon: partly.length === 0 ? 'waiting-arc' : isCut ? 'cut' : 'bolt',
    label,
    figure: false,
    sentence: reported.filter((text) => text !== '').join(' '),
  };
}

/**
 * Returns how the topology view draws a link. It distinguishes what Jetlab's proxy does to the link from what the
 * servers report about their route.
 */
export function viewLink(
  link: Connection,
  nodes: readonly LinkEnd[],
  now: number,
  mark: LinkMark | null = null,
): LinkView {
  const pair = `${link.from} and ${link.to}`;
  const since = lasting(now - link.since);
  if (mark?.shape === 'cut') {
    const still = link.route === 'connected' ? ' The servers still list the route.' : '';
    return cut(mark.label, `${mark.sentence}${still}`);
  }
  if (link.mode === 'reset') {
    return cut(
      `Cut, ${since}`,
      `The link between ${pair} has been cut for ${since}: Jetlab’s proxy refuses connections.`,
    );
  }
  if (link.mode === 'hold') {
    return cut(
      `Held, ${since}`,
      `The link between ${pair} has been held for ${since}: Jetlab’s proxy keeps the data back.`,
    );
  }
  const ends = [link.from, link.to].map((name) => nodes.find((n) => n.name === name));
  const down = [link.from, link.to].filter((_, i) => ends[i]?.isKnown !== false && !hasProcess(ends[i]?.state));
  if (down.length > 0) {
    const verb = down.length === 1 ? 'is' : 'are';
    return gone('No route', `${pair} have no route: ${down.join(' and ')} ${verb} down.`);
  }
  if (ends.some((end) => end?.isKnown === false)) {
    return notKnown(`The timeline has no state of ${pair} for this moment, so the state of their route is not known.`);
  }
  const paused = [link.from, link.to].filter((name) => nodes.find((n) => n.name === name)?.state.at === 'paused');
  if (paused.length > 0) {
    const verb = paused.length === 1 ? 'is' : 'are';
    return gone(`${paused.join(', ')} paused`, `${paused.join(' and ')} ${verb} paused, so the route carries no data.`);
  }
  if (mark) return delayed(mark, link);
  switch (link.route) {
    case 'connected':
      return {
        shape: 'whole',
        tone: 'plain',
        icon: 'link',
        label: link.rttMs === null ? 'Connected' : formatRtt(link.rttMs),
        figure: link.rttMs !== null,
        sentence:
          link.rttMs === null
            ? `${pair} are connected.`
            : `${pair} are connected, round trip ${formatRtt(link.rttMs)}.`,
      };
    case 'half':
      return {
        shape: 'dotted',
        tone: 'accent',
        icon: 'waiting-arc',
        label: 'Handshake',
        figure: false,
        sentence: `Only one of ${pair} reports the route.`,
      };
    case 'none':
      return gone('No route', `${pair} have no route.`);
    case 'unknown':
      return notKnown(`Neither ${link.from} nor ${link.to} answers, so the state of their route is not known.`);
  }
}

function cut(label: string, sentence: string): LinkView {
  return { shape: 'cut', tone: 'cut', icon: 'cut', label, figure: false, sentence };
}

/**
 * Describes the links that have no route, such as "n3 has no route to n1 and n2." or "n1 and n3 have no route." Returns
 * an empty string if `without` is empty.
 */
export function formatApart(without: readonly Pick<LinkSnapshot, 'from' | 'to'>[]): string {
  const [first] = without;
  if (!first) return '';
  if (without.length === 1) return `${[first.from, first.to].toSorted().join(' and ')} have no route.`;
  const alone = [first.from, first.to].find((node) => without.every(({ from, to }) => from === node || to === node));
  if (alone === undefined) {
    const pairs = without.map(({ from, to }) => [from, to].toSorted().join('–')).toSorted();
    return `These routes are missing: ${pairs.join(', ')}.`;
  }
  const others = without.map(({ from, to }) => (from === alone ? to : from)).toSorted();
  return `${alone} has no route to ${others.join(' and ')}.`;
}

/**
 * Returns how to draw a link that a fault delays or throttles. The label names the fault's effect. The sentence adds
 * the round-trip time that the servers report, or says that they have no route.
 */
function delayed(mark: LinkMark, link: Connection): LinkView {
  const hasRoute = link.route !== 'none';
  const trip = link.rttMs === null ? 'There is no measured round trip.' : `Round trip ${formatRtt(link.rttMs)}.`;
  return {
    shape: 'wave',
    tone: 'fault',
    icon: 'bolt',
    label: hasRoute ? mark.label : `${mark.label}, no route`,
    figure: false,
    sentence: `${mark.sentence} ${hasRoute ? trip : `${link.from} and ${link.to} have no route.`}`,
  };
}

function gone(label: string, sentence: string): LinkView {
  return { shape: 'dotted', tone: 'gone', icon: 'cut', label, figure: false, sentence };
}

function notKnown(sentence: string): LinkView {
  return { shape: 'dotted', tone: 'unknown', icon: 'pending', label: 'Not known', figure: false, sentence };
}

function hasProcess(state: NodeState | undefined): boolean {
  return state !== undefined && state.at !== 'stopped' && state.at !== 'crashed';
}
