import type { MsgHdrs } from '@nats-io/nats-core';
import type { Ledger } from '../../model/ledger/ledger.ts';
import { ID_HEADER } from './protocol.ts';

/** The id of a message; `null` if no stand-in has sent it. */
export function idOf(ledger: Ledger, headers: MsgHdrs | undefined): number | null {
  const id = Number.parseInt(headers?.get(ID_HEADER) ?? '', 10);
  return ledger.publicationOf(id) === undefined ? null : id;
}

/** The stream from which a source has copied a message. */
export function sourceOf(headers: MsgHdrs | undefined): string | undefined {
  return headers?.get('Nats-Stream-Source').split(' ', 1)[0];
}
