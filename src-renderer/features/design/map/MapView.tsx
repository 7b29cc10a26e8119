import { memo, useMemo, useRef, useState, type KeyboardEvent, type ReactNode } from 'react';
import { lastOf, parentOf } from '#features/design/model/edit/branches.ts';
import type { TokenNode } from '#features/design/model/tree/token-tree.ts';
import { openDialog } from '#renderer/state/dialogs.ts';
import { announce } from '#renderer/ui/announcer.ts';
import { counted } from '#renderer/ui/figures.ts';
import { FloatingMenu } from '#renderer/ui/FloatingMenu.tsx';
import { useDesign } from '../document/design-state.ts';
import { formatType, type DesignModel } from '../view/design-model.ts';
import { copyUnder, duplicate, moveUnder, removeBranches, renameBranch } from './branch-edits.ts';
import { branchMenu, pasteUnder, showRefusal } from './branch-menu.tsx';
import { MoveDialog } from './BranchDialogs.tsx';
import { chainOf } from './chain-of.ts';
import { DesignMap } from './DesignMap.tsx';
import { findTokens } from './find.ts';
import { mapCommand } from './map-commands.ts';
import { foldsThatFit, layOutMap, type MapLayout, type Placed } from './map-layout.ts';
import { useMapView } from './map-view-state.ts';
import { MapToolbar } from './MapToolbar.tsx';
import styles from './MapView.module.css';
import { RenameField } from './RenameField.tsx';

/**
 * The row height in px for each zoom level, from spacious to dense. Zooming does not change the font size, because text
 * must not get smaller than 11 px.
 */
const ROW_HEIGHTS = [33, 28, 25] as const;

function rowHeightAt(zoom: number): number {
  return ROW_HEIGHTS[Math.min(ROW_HEIGHTS.length - 1, Math.max(0, zoom))] ?? ROW_HEIGHTS[0];
}

interface MapViewProps {
  model: DesignModel;
  showsRate: boolean;
  empty: ReactNode;
}

const NONE: ReadonlySet<string> = new Set();

/** The subject map with its toolbar. Turns keys and pointer gestures into edits of the design. */
export const MapView = memo(function MapView({ model, showsRate, empty }: MapViewProps) {
  const { folded, chosen, also } = useDesign();
  const { query, zoom, editing, search, zoomTo, edit, clip } = useMapView();
  const [menu, setMenu] = useState<{ path: string; x: number; y: number } | null>(null);
  const layout = useMemo(() => layOutMap(model.tree, folded), [model.tree, folded]);
  const found = useMemo(() => findTokens(model.tree, query), [model.tree, query]);
  const area = useRef<HTMLDivElement>(null);
  const input = useRef<HTMLInputElement>(null);
  const selected = chosen?.kind === 'branch' ? chosen.path : null;
  const rowHeight = rowHeightAt(zoom);

  const focusMap = () => {
    requestAnimationFrame(() => area.current?.querySelector<HTMLElement>('[role="row"][tabindex="0"]')?.focus());
  };
  const goTo = (node: TokenNode) => {
    const state = useDesign.getState();
    for (const above of chainOf(node))
      if (above !== node && state.folded.has(above.path)) state.fold(above.path, false);
    state.choose({ kind: 'branch', path: node.path });
  };
  const stepFound = (step: 1 | -1) => {
    if (!found || found.nodes.length === 0) return;
    const at = found.nodes.findIndex((node) => node.path === selected);
    const next = found.nodes.at((at < 0 ? (step > 0 ? 0 : -1) : at + step) % found.nodes.length);
    if (next) goTo(next);
  };
  const onSelect = (path: string, how: 'one' | 'toggle' | 'range') => {
    const state = useDesign.getState();
    if (how === 'toggle') state.chooseAlso(path);
    else if (how === 'range') state.chooseAll(rangeOf(layout, selected, path), path);
    else state.choose({ kind: 'branch', path });
  };
  const fit = () => {
    const maxRows = Math.floor(((area.current?.clientHeight ?? 600) - 66) / (ROW_HEIGHTS.at(-1) ?? 25));
    const folds = foldsThatFit(model.tree, maxRows);
    useDesign.getState().foldAll(folds);
    const rows = layOutMap(model.tree, folds).rows.length;
    const rowsThatFit = (height: number) => Math.floor(((area.current?.clientHeight ?? 600) - 66) / height);
    const airiest = ROW_HEIGHTS.findIndex((height) => rows <= rowsThatFit(height));
    zoomTo(airiest < 0 ? ROW_HEIGHTS.length - 1 : airiest);
    announce(`${counted(rows, 'row')} in view, ${counted(folds.size, 'branch', 'branches')} collapsed`);
  };

  const onKey = (event: KeyboardEvent<HTMLElement>, at: Placed) => {
    const { path } = at.node;
    const command = mapCommand(event);
    if (command === null) return;
    event.preventDefault();
    event.stopPropagation();
    switch (command.is) {
      case 'find':
        search(command.letter);
        input.current?.focus();
        return;
      case 'unfold-all':
        return useDesign.getState().foldAll(NONE);
      case 'fit':
        return fit();
      case 'zoom':
        return zoomTo(clampZoom(zoom - command.step));
      case 'rename':
        return edit({ kind: 'rename', path });
      case 'add':
        return edit({ kind: 'add', under: command.beside ? parentOf(path) : path });
      case 'duplicate':
        return showRefusal(duplicate(path));
      case 'clip':
        clip({ path, how: command.how });
        return announce(
          `${command.how === 'move' ? 'Cut' : 'Copied'} ${path}. Select another branch and press Ctrl V to paste.`,
        );
      case 'paste':
        return pasteUnder(path);
      case 'move':
        return openDialog((close) => <MoveDialog path={path} model={model} onClose={close} />);
      case 'remove': {
        const next =
          layout.placed[at.index + at.node.count]?.node.path ?? layout.placed[at.index - 1]?.node.path ?? null;
        return showRefusal(removeBranches(also.size > 1 ? [...also] : [path], next));
      }
      case 'menu': {
        const box = event.currentTarget
          .querySelector(`[data-index="${at.index}"] [draggable]`)
          ?.getBoundingClientRect();
        return setMenu({ path, x: box?.left ?? 200, y: box?.bottom ?? 200 });
      }
    }
  };

  return (
    <div className={styles.area} ref={area}>
      <MapToolbar
        query={query}
        found={found}
        at={(found?.nodes.findIndex((node) => node.path === selected) ?? -1) + 1}
        subjects={model.design.subjects.length}
        input={input}
        onQuery={(next) => {
          search(next);
          const first = findTokens(model.tree, next)?.nodes[0];
          if (first) goTo(first);
        }}
        onStep={stepFound}
        onLeave={focusMap}
        onFit={fit}
        onUnfold={() => useDesign.getState().foldAll(NONE)}
        onZoom={(step) => zoomTo(clampZoom(zoom - step))}
      />
      <DesignMap
        layout={layout}
        lanes={model.lanes}
        rowHeight={rowHeight}
        factsOf={model.factsOf}
        typeOf={(token) => formatType(token, model.placeholders)}
        selected={selected}
        also={also}
        found={found?.paths ?? null}
        editing={
          editing?.kind === 'rename'
            ? {
                path: editing.path,
                field: (
                  <RenameField
                    key={editing.path}
                    path={editing.path}
                    token={lastOf(editing.path)}
                    onDone={(to) => {
                      const wrong = renameBranch(editing.path, to);
                      if (wrong === null) {
                        edit(null);
                        focusMap();
                      }
                      return wrong;
                    }}
                    onCancel={() => {
                      edit(null);
                      focusMap();
                    }}
                  />
                ),
              }
            : null
        }
        showsRate={showsRate}
        onSelect={onSelect}
        onFold={(path, fold) => useDesign.getState().fold(path, fold)}
        onKey={onKey}
        onDrop={(path, onto, copy) => showRefusal(copy ? copyUnder(path, onto) : moveUnder(path, onto))}
        onStream={(name) => useDesign.getState().choose({ kind: 'stream', name })}
        onMenu={(path, where) => setMenu({ path, ...where })}
        empty={empty}
      />
      {menu && (
        <FloatingMenu
          label={`Actions for ${menu.path}`}
          groups={branchMenu(model, menu.path)}
          at={menu}
          onClose={() => {
            setMenu(null);
            if (useMapView.getState().editing === null) focusMap();
          }}
        />
      )}
    </div>
  );
});

function clampZoom(zoom: number): number {
  return Math.min(ROW_HEIGHTS.length - 1, Math.max(0, zoom));
}

/**
 * Returns the paths for a range selection: `from`, `to`, and the tokens between them that have the same depth as `to`.
 */
function rangeOf(layout: MapLayout, from: string | null, to: string): string[] {
  const a = from === null ? undefined : layout.at(from);
  const b = layout.at(to);
  if (!b) return [];
  if (!a) return [to];
  const depth = b.node.depth;
  return layout.placed
    .slice(Math.min(a.index, b.index), Math.max(a.index, b.index) + 1)
    .filter((at) => at.node.depth === depth || at === a || at === b)
    .map((at) => at.node.path);
}
