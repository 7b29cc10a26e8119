import { lazy } from 'react';
import type { WindowApp } from '../app.ts';

/** The lines that connect a coding assistant to the lab. */
export const assistant: WindowApp = {
  slots: {
    'settings.more': lazy(async () => ({ default: (await import('./AssistantSettings.tsx')).AssistantSettings })),
  },
};
