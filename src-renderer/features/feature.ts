import type { ComponentType, ReactNode } from 'react';
import type { PointName } from '#features/cluster/model/points.ts';
import type { PlainTopic } from '#features/contracts.ts';
import type { Action, KeyGroup, OfferSource } from '#renderer/actions/index.ts';
import type { HostClient } from '#renderer/host/index.ts';
import type { Slots } from '#renderer/state/slots.tsx';
import type { IconName } from '#renderer/ui/Icon.tsx';

/** A screen of the window, with its entry in the navigation rail. */
export interface Screen {
  path: string;
  title: string;
  icon: IconName;
  /** The shortcut. Screens are ordered by it. */
  keys: string;
  /** At the top of the rail, or at its foot. */
  at: 'top' | 'foot';
  component: ComponentType & { preload?(): void };
  /** Replaces `component` for servers outside the lab. */
  remote?: ComponentType;
  /** Set if the screen has nothing to show for servers outside the lab. */
  isLabOnly?: true;
  /** A badge on the screen's icon in the rail. */
  badge?: ComponentType;
  /** Alternatives to `path`: other first segments of a URL path that open this screen. */
  also?: readonly string[];
}

/**
 * A list that a feature adds to the Learn screen, such as its lessons. Its path is `/lab/` and its name; the first list
 * is also shown at `/lab`.
 */
export interface LabList {
  name: string;
  title: string;
  /** The position among the lists. */
  order: number;
  /** The topic with the items of the list, used to count them. */
  items: PlainTopic;
  screen: ComponentType<LabListProps>;
  /** Further path segments after `/lab/` that show this list. */
  also?: readonly string[];
  /** The name by which a lesson can highlight the list's link. */
  point?: PointName;
}

interface LabListProps {
  /** Links to all lists, for the bar of the screen. */
  tabs: ReactNode;
  /** The next segment of the path, which names the selected item. */
  selected: string | null;
}

/**
 * The contributions of a feature to the window. The shell reads them from every feature in order, and knows no feature
 * by name.
 */
export interface WindowFeature {
  screens?: readonly Screen[];
  labLists?: readonly LabList[];
  /** Palette entries that navigate to views which have a path but no shortcut. */
  routes?: readonly (readonly [path: string, icon: IconName, title: string])[];
  /**
   * The feature's rows in the command palette. The rows of `offersAboutWindow` are listed after all rows about the
   * cluster.
   */
  offers?: readonly OfferSource[];
  offersAboutWindow?: readonly OfferSource[];
  keys?: readonly Action[];
  /** Sections in the table of keyboard shortcuts. */
  keyGroups?: readonly KeyGroup[];
  /** Panels beside every screen: between the rail and the screen, or after the screen. */
  docks?: readonly { what: string; at: 'before' | 'after'; component: ComponentType }[];
  /** The component that fills the audience window of a presentation. */
  audience?: ComponentType<{ screen: ComponentType; title: string }>;
  /**
   * Handles a text file that the user opens from the operating system. The file goes to the first feature whose
   * `claims` returns true, else to the feature that has no `claims`.
   */
  opens?: { claims?(text: string): boolean; open(host: HostClient, name: string, text: string): Promise<void> };
  /** Opens a file with this extension from the operating system. The feature reads the file itself. */
  opensFile?: { extension: string; open(path: string): Promise<void> };
  /** The components that the feature inserts at named places (slots) in the screens of other features. */
  slots?: Partial<Slots>;
}
