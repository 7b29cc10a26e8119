import { z } from 'zod';
import { ALL_ADDRESSES, Listeners, LOCALHOST, NetworkAddress } from '#broker/cluster/link/model/listeners.ts';

/** The fields of `lab` in `jetlab.yaml` that open listeners. */
export const ProjectListeners = z.object({
  websocket: z
    .union([z.boolean(), Listeners.shape.websocket.unwrap()])
    .optional()
    .describe('for browser apps; true allows the pages of localhost'),
  mqtt: z.boolean().optional().describe('for MQTT clients'),
  network: z
    .union([z.boolean(), NetworkAddress])
    .optional()
    .describe('for containers and other devices, with a login; true listens on every address of the computer'),
});

/** Converts the listener fields of `jetlab.yaml` to the lab's listener settings. */
export function listenersOf({ websocket, mqtt = false, network }: z.infer<typeof ProjectListeners>): Listeners {
  return {
    websocket: websocket === true ? { origins: [LOCALHOST] } : websocket || null,
    mqtt,
    network: network ? { address: network === true ? ALL_ADDRESSES : network } : null,
  };
}
