import { StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import { quoteFor } from '#basics/text/shell-word.ts';
import { toastRefusal } from './actions/toast-refusal.ts';
import './styles/tokens.css';
import './styles/base.css';
import { App } from './app/App.tsx';
import { explainBrowser } from './app/explain-browser.ts';
import { returnToLastScreen } from './app/last-screen.ts';
import { registerActions } from './app/register.ts';
import { screenOf } from './app/screens.tsx';
import { showRememberedTheme } from './app/theme.ts';
import { bridgeTransport, createHostClient, keepToken, socketTransport, takeToken } from './host/index.ts';
import { currentPath, currentTarget, partsOf } from './state/route.ts';

showRememberedTheme();
returnToLastScreen();
// Load the fonts now. A browser would otherwise load each at its first use, and then lay out the whole page again.
for (const family of ['Inter', 'JetBrains Mono']) document.fonts.load(`1em "${family}"`).catch(() => undefined);
quoteFor(navigator.platform.startsWith('Win') ? 'windows' : 'posix');
explainBrowser();
registerActions();
// Start loading the current screen's code now, in parallel with rendering the rest of the window.
screenOf(partsOf(currentPath())).component.preload?.();

const transport = window.jetlab
  ? bridgeTransport(window.jetlab)
  : socketTransport({ url: `ws://${location.host}/control`, token: takeToken(), onToken: keepToken });

const root = document.getElementById('root');
if (!root) throw new Error('index.html has no element with the id root');
createRoot(root).render(
  <StrictMode>
    <App host={createHostClient(transport, currentTarget(), toastRefusal)} />
  </StrictMode>,
);
