import { create } from 'zustand';

interface MapViewState {
  query: string;
  zoom: number;
  /**
   * The inline input that is open on the map: it renames a token, or adds a subject under a branch. `null` if none is
   * open.
   */
  editing: { kind: 'rename'; path: string } | { kind: 'add'; under: string } | null;
  /** A branch that was cut or copied, to be pasted elsewhere. */
  clipboard: { path: string; how: 'move' | 'copy' } | null;
  search(query: string): void;
  zoomTo(zoom: number): void;
  edit(editing: MapViewState['editing']): void;
  clip(clipboard: MapViewState['clipboard']): void;
}

/** The state of the map that survives a switch to another view. */
export const useMapView = create<MapViewState>()((set) => ({
  query: '',
  zoom: 0,
  editing: null,
  clipboard: null,
  search: (query) => set({ query }),
  zoomTo: (zoom) => set({ zoom }),
  edit: (editing) => set({ editing }),
  clip: (clipboard) => set({ clipboard }),
}));
