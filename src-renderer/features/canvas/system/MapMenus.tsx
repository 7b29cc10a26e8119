import { forgetPositions } from '#features/canvas/model/arrange.ts';
import type { Design } from '#features/design/model/document.ts';
import { EXPORTS } from '#features/design/model/export/index.ts';
import { useDesign } from '#renderer/features/design/document/design-state.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { IconButton } from '#renderer/ui/IconButton.tsx';
import { Menu } from '#renderer/ui/Menu.tsx';
import { saveFile } from '#renderer/ui/save-file.ts';
import { savePng } from '#renderer/ui/save-image.ts';
import type { Framing } from './framing.ts';
import type { Stopped } from './ImpactPanel.tsx';
import { copySvg } from './shown-svg.ts';

interface MapMenusProps {
  id: string;
  design: Design;
  showsAll: boolean;
  /** The nodes that hold streams now. */
  nodes: readonly string[];
  /** Returns the map on screen as SVG. */
  asShown: () => string;
  onReframe: (next: Partial<Framing>) => void;
  onStop: (stopped: Stopped) => void;
}

const FILES = ['html', 'mermaid', 'c4', 'c4-plantuml'] as const;

/**
 * The menus below the canvas. With them the user previews the effects of a node outage, sets the level of detail, and
 * saves the map.
 */
export function MapMenus({ id, design, showsAll, nodes, asShown, onReframe, onStop }: MapMenusProps) {
  return (
    <>
      <Menu
        label="What stops with a node"
        placement="top end"
        groups={[
          {
            entries: [null, ...nodes].map((node) => ({
              id: node ?? 'any',
              label: node ?? 'Any one node',
              onSelect: () => onStop({ node }),
            })),
          },
        ]}
      >
        <Button size="sm" trailing="chevron-down">
          If a node stops
        </Button>
      </Menu>
      <Menu
        label="Show"
        placement="top end"
        groups={[
          {
            heading: 'Detail',
            entries: [
              {
                id: 'fit',
                label: 'As much as fits the window',
                isChosen: !showsAll,
                onSelect: () => onReframe({ showsAll: false }),
              },
              { id: 'all', label: 'Everything', isChosen: showsAll, onSelect: () => onReframe({ showsAll: true }) },
            ],
          },
          {
            entries: [
              {
                id: 'again',
                label: 'Put moved boxes back',
                isDisabled: design.map?.places === undefined,
                onSelect: () => useDesign.getState().change(forgetPositions(design)),
              },
            ],
          },
        ]}
      >
        <IconButton icon="eye" size="sm" variant="outline" label="Detail" />
      </Menu>
      <Menu
        label="Save the map"
        placement="top end"
        groups={[
          {
            heading: 'As you see it',
            entries: [
              { id: 'svg', label: 'SVG', onSelect: () => void saveFile(`${id}-system.svg`, asShown()) },
              { id: 'png', label: 'PNG', onSelect: () => void savePng(`${id}-system.png`, asShown()) },
              { id: 'copy', label: 'Copy as SVG', onSelect: () => void copySvg(asShown()) },
            ],
          },
          {
            heading: 'The whole design',
            entries: FILES.map((format) => {
              const file = EXPORTS[format];
              return {
                id: format,
                label: file.title,
                onSelect: () => void saveFile(`${id}-${file.fileName}`, file.text(design)),
              };
            }),
          },
        ]}
      >
        <IconButton icon="download" size="sm" variant="outline" label="Save the map" />
      </Menu>
    </>
  );
}
