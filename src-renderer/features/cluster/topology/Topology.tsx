import { useMemo, useRef, type KeyboardEvent } from 'react';
import { useToolsNow } from '#renderer/actions/index.ts';
import { ElectionLayer } from '#renderer/features/election/index.ts';
import { markLink } from '#renderer/features/fault/index.ts';
import { ChangeStatus, isRecent, MoveLayer } from '#renderer/features/member/index.ts';
import { useTopic } from '#renderer/host/index.ts';
import { useClusterView } from '#renderer/state/cluster-view.ts';
import { pointMark } from '#renderer/state/points.ts';
import { cx } from '#renderer/ui/cx.ts';
import { WhenLoaded } from '#renderer/ui/lazy-part.tsx';
import { useSize, type Size } from '#renderer/ui/use-size.ts';
import { viewCatchUp } from '../catch-up.ts';
import { CatchUpProgress } from '../CatchUpProgress.tsx';
import { CutPreview } from '../CutPreview.tsx';
import { ElectionCallout } from '../ElectionCallout.tsx';
import { Legend } from '../Legend.tsx';
import { viewJoin, viewLink } from '../link-view.ts';
import { LinkLabel } from '../LinkLabel.tsx';
import { LinkLines } from '../LinkLines.tsx';
import { LoadPanel } from '../LoadPanel.tsx';
import { NodeCard } from '../NodeCard.tsx';
import { usePointed } from '../point/index.ts';
import { isOfClass } from '../projector-view.ts';
import { ProjectorFigure, ProjectorGroup } from '../ProjectorCorners.tsx';
import { QuorumLine } from '../QuorumLine.tsx';
import { RaftTable } from '../RaftTable.tsx';
import { SiteFrames } from '../SiteFrames.tsx';
import { SplitCaption } from '../SplitCaption.tsx';
import type { Cluster } from '../use-cluster.ts';
import { useCutDrag } from '../use-cut-drag.ts';
import { useIsProjected } from '../use-is-projected.ts';
import { nextStop, type Direction, type Stop } from './focus-stops.ts';
import { cardHeightFor, heightFit, layoutTopology, topologyFit, wholeFit } from './geometry.ts';
import { layoutSites, sitesFit } from './layout-sites.ts';
import { pressOnTopology } from './shortcuts.ts';
import styles from './Topology.module.css';

const ARROWS: Record<string, Direction> = { ArrowUp: 'up', ArrowDown: 'down', ArrowLeft: 'left', ArrowRight: 'right' };

/**
 * The topology view: draws the nodes and the links between them, surrounded by the Raft table, the load panel and the
 * last election. Projector mode shows only the nodes, one group and one number, as large as they fit.
 */
export function Topology({ cluster }: { cluster: Cluster }) {
  const [ref, size] = useSize<HTMLDivElement>();
  const stops = useRef(new Map<string, HTMLElement>());
  const history = useTopic(cluster.hasFigures ? 'node.history' : null, null);
  const selection = useClusterView((state) => state.selection);
  const { nodes, links, joins, lab } = cluster;
  const { sites } = lab;
  // Sort by client port: a node that replaces another gets its port, and so also its position on screen.
  const names = nodes
    .toSorted((a, b) => a.ports.client - b.ports.client)
    .map((n) => n.name)
    .join(' ');
  const operation = useTopic(cluster.hasFigures ? 'member.operation' : null, null) ?? null;
  const change = isRecent(operation, cluster.now) ? operation : null;
  const pointed = usePointed((state) => state.point);
  const isProjected = useIsProjected();
  // Projector mode has no Raft table, so use the normal layout while a lesson highlights that table.
  const isProjectorLayout = isProjected && pointed !== 'cluster.raft';
  // In a lesson or a presentation everything must be in view, so the topology view shrinks instead of scrolling.
  const isWhole = isProjected || document.documentElement.matches('[data-narrowed], [data-presenting]');
  const { fit, geometry } = useMemo(() => {
    const cardHeight = isProjectorLayout ? undefined : cardHeightFor(size);
    const layout = (available: Size) =>
      sites
        ? layoutSites(available, sites, links, joins)
        : layoutTopology(available, names.split(' '), links, isProjectorLayout, cardHeight);
    const minSize = layout({ width: 0, height: 0 });
    const normalFit = sites ? sitesFit(size, sites) : Math.min(topologyFit(size, 0.9), heightFit(size, minSize, 0.85));
    const scale = isWhole ? wholeFit(size, minSize, isProjectorLayout ? Infinity : 1) || 1 : normalFit;
    return { fit: scale, geometry: layout({ width: size.width / scale, height: size.height / scale }) };
  }, [size, names, links, joins, sites, isProjectorLayout, isWhole]);
  const views = new Map([
    ...joins.map((join) => [join.id, viewJoin(join, cluster)] as const),
    ...links.map((link) => {
      const mark = markLink(cluster.faults, { at: 'pair', id: link.id, from: link.from, to: link.to }, cluster.now);
      return [link.id, viewLink(link, nodes, cluster.now, mark)] as const;
    }),
  ]);
  const tools = useToolsNow();
  const cutDrag = useCutDrag({ lines: geometry.links, links, joins, nodes: names, isOff: !cluster.isLive });
  const focusStops: Stop[] = [
    ...geometry.cards.map((c) => ({ id: c.node, x: c.x + c.width / 2, y: c.y + c.height / 2 })),
    ...geometry.links.map((l) => ({ id: l.id, ...l.label })),
  ];
  const selected = selection.at === 'node' ? selection.node : selection.at === 'link' ? selection.link : null;
  // The topology view has one tab stop: the selected element, else the first node. Arrow keys move from there.
  const tabStop = focusStops.some((p) => p.id === selected) ? selected : (focusStops[0]?.id ?? null);
  const register = (id: string) => (element: HTMLElement | null) => {
    if (element) stops.current.set(id, element);
    else stops.current.delete(id);
  };
  const onKeyDown = (event: KeyboardEvent) => {
    const direction = ARROWS[event.key];
    const from = [...stops.current].find(([, element]) => element === event.target)?.[0];
    if (from !== undefined && isBare(event)) pressOnTopology(event.key, from, cluster, tools());
    if (!direction || from === undefined) return;
    event.preventDefault();
    stops.current.get(nextStop(focusStops, from, direction))?.focus();
  };
  const inset = sites ? 16 : geometry.raft.x;
  // Show the result of adding or removing a node only while no fault is active and no replica is catching up, because
  // the notices about those need the same space.
  const isCalm = cluster.faults.length === 0 && viewCatchUp(cluster.group) === null;
  const isMeasured = size.width > 0;
  return (
    <div ref={ref} className={cx(styles.stage, isWhole && styles.whole)} {...pointMark('stage')}>
      {isMeasured && (
        <div
          className={styles.canvas}
          style={{ width: geometry.width, height: geometry.height, ...(fit !== 1 && { zoom: fit }) }}
          data-room={isProjectorLayout ? (sites || nodes.length > 3 ? 'tight' : 'wide') : undefined}
          {...cutDrag.handlers}
        >
          <SiteFrames frames={geometry.sites} />
          <LinkLines
            lines={geometry.links}
            views={views}
            previewCut={cutDrag.crossed}
            width={geometry.width}
            height={geometry.height}
          />
          <ul aria-label="Nodes and links" onKeyDown={onKeyDown}>
            {geometry.cards.map((box) => {
              const node = nodes.find((n) => n.name === box.node);
              return (
                node && (
                  <NodeCard
                    key={box.node}
                    ref={register(box.node)}
                    node={node}
                    box={box}
                    cluster={cluster}
                    history={history?.[box.node]}
                    isRoom={isProjectorLayout}
                    isSelected={selected === box.node}
                    isTabStop={tabStop === box.node}
                  />
                )
              );
            })}
            {geometry.links.map((line) => {
              const view = views.get(line.id);
              const link = [...links, ...joins].find(({ id }) => id === line.id);
              return (
                view &&
                link && (
                  <LinkLabel
                    key={line.id}
                    ref={register(line.id)}
                    link={link}
                    at={line.label}
                    view={view}
                    isBrief={!sites && nodes.length > 3}
                    isSelected={selected === line.id}
                    isTabStop={tabStop === line.id}
                  />
                )
              );
            })}
          </ul>
          <ElectionLayer
            group={cluster.isLive && (cluster.group?.replicas ?? 1) > 1 ? (cluster.group?.id ?? null) : null}
            lines={geometry.links}
            links={links}
            cards={geometry.cards}
            width={geometry.width}
            height={geometry.height}
            isTight={sites !== undefined}
          />
          {change?.state === 'running' && (
            <WhenLoaded>
              <MoveLayer operation={change} groups={cluster.groups} links={links} geometry={geometry} />
            </WhenLoaded>
          )}
          {isProjectorLayout ? (
            <>
              <ProjectorGroup cluster={cluster} operation={change} box={geometry.raft} />
              <ProjectorFigure cluster={cluster} box={geometry.load} />
            </>
          ) : (
            <>
              <RaftTable
                cluster={isProjected ? { ...cluster, groups: cluster.groups.filter(isOfClass) } : cluster}
                box={geometry.raft}
              />
              <LoadPanel box={geometry.load} stream={cluster.group?.stream ?? null} cluster={cluster} />
              <ElectionCallout cluster={cluster} box={geometry.callout} />
              {change && (change.state === 'running' || isCalm) ? (
                <WhenLoaded>
                  <ChangeStatus operation={change} box={geometry.progress} />
                </WhenLoaded>
              ) : (
                <>
                  <CatchUpProgress cluster={cluster} box={geometry.progress} />
                  <SplitCaption cluster={cluster} box={geometry.progress} />
                </>
              )}
              {cluster.isLive && lab.phase === 'no-quorum' ? (
                <QuorumLine cluster={cluster} inset={inset} />
              ) : (
                <Legend inset={inset} isLive={cluster.isLive} />
              )}
            </>
          )}
          {cutDrag.drawn && (
            <CutPreview
              drawn={cutDrag.drawn}
              words={cutDrag.cut?.words ?? null}
              width={geometry.width}
              height={geometry.height}
            />
          )}
        </div>
      )}
    </div>
  );
}

function isBare(event: KeyboardEvent): boolean {
  return !event.ctrlKey && !event.metaKey && !event.altKey && !event.repeat;
}
