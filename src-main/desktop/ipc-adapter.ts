import { ipcMain, type IpcMainEvent, type WebContents } from 'electron';
import type { ConnectionId } from '#basics/nats/connection.ts';
import type { Host } from '#features/contracts.ts';
import { serveConnection, type Connection } from '#platform/control/serve-connection.ts';
import type { HostFrame } from '#platform/protocol/wire.ts';
import { isAppPage } from './app-protocol.ts';

const CHANNEL = 'jetlab:frame';

interface Windows {
  /** @param hostOf returns the API that this window's page calls: for the lab, or for a connection to other servers */
  attach(contents: WebContents, hostOf: (target?: ConnectionId) => Host): void;
  /**
   * Tells the pages whether the host can be reached. `false`: the connection to the host is lost. `true`: it is back,
   * and the pages must request their data again.
   */
  reach(isOpen: boolean): void;
  close(): void;
}

/**
 * Carries calls and subscriptions between the windows and the host over Electron's IPC. Accepts a message only from the
 * main frame of one of the app's windows, and only while that frame shows a page of the app. The host then validates
 * the message like any other input.
 */
export function serveWindows(): Windows {
  const connections = new Map<number, Connection>();
  const pages = new Set<WebContents>();

  const onFrame = (event: IpcMainEvent, frame: unknown): void => {
    if (!isOurPage(event)) return;
    connections.get(event.sender.id)?.receive(frame);
  };
  ipcMain.on(CHANNEL, onFrame);

  return {
    attach(contents, hostOf) {
      const open = (): void => {
        connections.get(contents.id)?.close();
        const send = (frame: unknown): void => {
          if (!contents.isDestroyed()) contents.send(CHANNEL, frame);
        };
        connections.set(contents.id, serveConnection({ host: hostOf(), hostOf, send }));
      };
      open();
      pages.add(contents);
      // A reload or a crash of the page ends its subscriptions. The next page subscribes again.
      contents.on('did-start-navigation', (details) => {
        if (details.isMainFrame && !details.isSameDocument) open();
      });
      contents.once('destroyed', () => {
        connections.get(contents.id)?.close();
        connections.delete(contents.id);
        pages.delete(contents);
      });
    },
    reach(isOpen) {
      for (const contents of pages) contents.send(CHANNEL, { t: 'reach', isOpen } satisfies HostFrame);
    },
    close() {
      ipcMain.off(CHANNEL, onFrame);
      for (const connection of connections.values()) connection.close();
      connections.clear();
    },
  };
}

function isOurPage(event: IpcMainEvent): boolean {
  const frame = event.senderFrame;
  return frame !== null && frame.parent === null && isAppPage(frame.url);
}
