import { lazyPart } from '../../ui/lazy-part.tsx';
import type { WindowApp } from '../app.ts';

/** The lines that connect a coding assistant to the lab. */
export const assistant: WindowApp = {
  slots: {
    'settings.more': lazyPart(async () => (await import('./AssistantSettings.tsx')).AssistantSettings),
  },
};
