import type { ReactNode } from 'react';
import type { Design } from '#features/design/model/document.ts';
import type { ElementId } from '#features/design/model/system/system.ts';
import type { HostClient } from '#renderer/host/index.ts';
import { isSlotFilled } from '#renderer/state/slots.tsx';
import type { View } from './designer-path.ts';

/* The places of the Designer that the features above it fill. `features/designer.ts` lists those features. */

interface OpenDesign {
  id: string;
  design: Design;
}

declare module '#renderer/state/slots.tsx' {
  interface SlotProps {
    /** Around the list of designs and the editor. */
    'designer.frame': { children: ReactNode };
    /** The screen for the paths below `/namespace`, and the links to it. */
    'designer.namespace': object;
    'designs.tabs': object;
    /** The buttons above the list of designs. */
    'designs.import': object;
    /** After a name in that list. */
    'designs.state': { id: string };
    'designer.system': OpenDesign;
    /** The screen for `RUNNING_PATH`. */
    'designer.running': object;
    'designer.compare': OpenDesign;
    'designer.environments': OpenDesign;
    /** Below the title bar. */
    'designer.traffic': { id: string; showsRates: boolean };
    /** In the title bar. */
    'designer.play': { id: string };
    /** Mounted for as long as a design is open. */
    'designer.open': OpenDesign;
    /** In the place of the inspector, while nothing is selected in the System view. */
    'inspector.guide': { design: Design };
    'inspector.service': { design: Design; service: string; onClose: () => void };
    /** Above the fields of the inspector. */
    'inspector.stream': { stream: string };
    'inspector.consumer': { stream: string; consumer: string };
  }

  interface SlotFunctions {
    'designer.openFile': (host: HostClient) => void;
    'designer.import': (host: HostClient) => void;
    'designer.discover': (host: HostClient) => void;
    'designer.simulate': (open: OpenDesign) => void;
    /** Renames a stream or consumer with all that refers to it. Returns why the name is refused, or `null`. */
    'designer.rename': (design: Design, element: ElementId, name: string) => string | null;
    /** The text of a subject field after a list was pasted into it; `null` leaves the paste to the browser. */
    'subject.paste': (text: string, pasted: string) => string | null;
    /** The subject that a topic with slashes stands for. */
    'subject.ofTopic': (topic: string) => string;
  }
}

/** Whether this build has the view. */
export function hasView(view: View): boolean {
  return view === 'system' || view === 'compare' || view === 'environments' ? isSlotFilled(`designer.${view}`) : true;
}
