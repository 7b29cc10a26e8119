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
  /** The keyboard shortcut that opens the screen. Screens are ordered by their shortcuts. */
  keys: string;
  /** Whether the screen's icon is at the top or at the bottom of the navigation rail. */
  at: 'top' | 'foot';
  component: ComponentType & { preload?(): void };
  /** Shown instead of `component` while the window is connected to servers outside the lab. */
  remote?: ComponentType;
  /** Set if the screen has nothing to show for servers outside the lab. */
  isLabOnly?: true;
  /** The path that opens the screen, if that is not always `path`. */
  home?: (host: HostClient) => string;
  /** A badge on the screen's icon in the rail. */
  badge?: ComponentType;
  /** Alternatives to `path`: other first segments of a URL path that open this screen. */
  also?: readonly string[];
}

/**
 * A list that a feature adds to the Learn screen, such as the list of lessons. Its path is `/lab/<name>`. The first
 * list is also shown at `/lab`.
 */
export interface LabList {
  name: string;
  title: string;
  /** The position of this list among the tabs of the Learn screen. */
  order: number;
  /** The topic with the items of the list, if its link shows their number. */
  items?: PlainTopic;
  screen: ComponentType<LabListProps>;
  /** Alternatives to `name`: other path segments after `/lab/` that show this list. */
  also?: readonly string[];
  /** The name by which a lesson can highlight the list's link. */
  point?: PointName;
}

interface LabListProps {
  /** The links to all lists of the Learn screen, to be shown in the screen's title bar. */
  tabs: ReactNode;
  /** The path segment after the list's name. It names the selected item. */
  selected: string | null;
}

/** A folder or a file that the user has opened before. */
export interface Recent {
  icon: IconName;
  name: string;
  path: string;
  open(): Promise<void> | void;
}

/**
 * What a feature adds to the window, such as screens, palette entries and shortcuts. The app shell collects these from
 * all features in order, and never refers to a specific feature.
 */
export interface WindowFeature {
  screens?: readonly Screen[];
  labLists?: readonly LabList[];
  /** Palette entries that navigate to views which have a path but no shortcut. */
  routes?: readonly (readonly [path: string, icon: IconName, title: string])[];
  /**
   * The feature's rows in the command palette. `offers` are about the cluster. `offersAboutWindow` are about the window
   * itself, and are listed after the `offers` of all features.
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
  opens?: {
    claims?(text: string): boolean;
    open(host: HostClient, file: { path: string; name: string; text: string }): Promise<void>;
  };
  /** Handles a folder that the user has chosen in the system's dialog. With `null`, it asks for one in the page. */
  opensFolder?: (host: HostClient, path: string | null) => Promise<void>;
  /** The feature's rows of Open recent. */
  recent?: (host: HostClient) => Promise<Recent[]>;
  /**
   * Handles a file with this extension that the user opens from the operating system. `open` gets the file's path, not
   * its text.
   */
  opensFile?: { extension: string; open(path: string): Promise<void> };
  /** The components that the feature inserts at named places (slots) in the screens of other features. */
  slots?: Partial<Slots>;
}
