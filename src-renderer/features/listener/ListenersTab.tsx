import { ALL_ADDRESSES, LOCALHOST, PROTOCOL_NAMES } from '#broker/cluster/link/model/listeners.ts';
import type { ListenerState } from '#features/listener/model/state.ts';
import { useTopic } from '#renderer/host/index.ts';
import { counted } from '#renderer/ui/figures.ts';
import { Note } from '#renderer/ui/Note.tsx';
import { Skeleton } from '#renderer/ui/Skeleton.tsx';
import { clock } from '#renderer/ui/times.ts';
import styles from './listener.module.css';
import { AddressField, OriginsField } from './ListenerFields.tsx';
import { ListenerSection } from './ListenerSection.tsx';

/**
 * The tab that switches the lab's listeners on and off: for browser apps, for MQTT clients, and for containers or other
 * devices.
 */
export function ListenersTab() {
  const state = useTopic('listener.state', null);
  return (
    <div className={styles.page}>
      {state ? (
        <>
          <ListenerSection
            state={state}
            name="websocket"
            text="For browser apps. Only pages of the allowed origins can connect."
            opened={{ websocket: { origins: [LOCALHOST] } }}
            closed={{ websocket: null }}
            field={state.websocket && <OriginsField origins={state.websocket.origins} />}
          />
          <ListenerSection
            state={state}
            name="mqtt"
            text="For clients of MQTT 3.1.1. The topic orders/created is the subject orders.created."
            opened={{ mqtt: true }}
            closed={{ mqtt: false }}
          />
          <ListenerSection
            state={state}
            name="network"
            text="For containers and other devices. They need a login, and their traffic is not encrypted."
            opened={{ network: { address: ALL_ADDRESSES } }}
            closed={{ network: null }}
            field={state.network && <AddressField address={state.network.address} interfaces={state.interfaces} />}
          />
          <Refusals refusals={state.refusals} />
        </>
      ) : (
        <Skeleton height={240} />
      )}
    </div>
  );
}

function Refusals({ refusals }: Pick<ListenerState, 'refusals'>) {
  if (refusals.length === 0) return null;
  return (
    <Note kind="late" title="Refused connections" role="status">
      <ul className={styles.refusals}>
        {refusals.map(({ protocol, from, reason, at, count }) => (
          <li key={`${protocol} ${from} ${reason}`}>
            <span className="mono">{clock(at).slice(0, 8)}</span>
            <span>
              {counted(count, 'connection')} from {from} to the {PROTOCOL_NAMES[protocol]} port: {reason}
            </span>
          </li>
        ))}
      </ul>
    </Note>
  );
}
