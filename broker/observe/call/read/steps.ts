import type { CallLog } from '../call-log.ts';
import { remember } from '../open-calls.ts';
import { kindOf } from '../operations.ts';
import type { CallRecord } from '../record.ts';
import { entryOf } from './subjects.ts';

const MAX_REMEMBERED = 200;
/** The stream or consumer is not there, or is there already (server/errors.json). */
const THERE_OR_NOT = new Set([10059, 10014, 10149, 10058, 10148, 10013]);
const MAKES = new Set(['create stream', 'update stream', 'create consumer', 'update consumer']);

/**
 * Folds the calls of one connection that are steps of another. A client library makes one method of several calls, and
 * some of them are meant to fail: it asks for a bucket's stream before it creates it.
 */
export class Steps {
  readonly #log: CallLog;
  /** The calls that can turn out to be steps, by the stream, consumer, key or object that they are about. */
  readonly #before = new Map<string, CallRecord[]>();
  #objectInfo: CallRecord | null = null;

  constructor(log: CallLog) {
    this.#log = log;
  }

  /** Takes a call to the JetStream API or to a bucket that has just begun. */
  begun(call: CallRecord): void {
    const { operation } = call;
    if (operation === 'put chunk') call.isFolded = true;
    else if (operation === 'consumer info' || operation === 'delete consumer')
      call.isFolded = call.consumer?.config?.isOrdered === true;
    else if (operation === 'get object' && this.#objectInfo?.stream === call.stream)
      call.note({ name: nameOf(this.#objectInfo) });

    if (operation === 'get object' || operation === 'put object' || operation === 'delete object')
      this.#foldBefore(call);
    else if (this.#before.size > 0 && kindOf(operation) === 'kv') this.#keyCall(call);
  }

  /** Takes a call to the JetStream API or to a bucket that has its answer. */
  answered(call: CallRecord): void {
    const { operation, outcome } = call;
    if (outcome === 'refused' && THERE_OR_NOT.has(call.rare?.code ?? 0)) {
      this.#keep(call);
      return;
    }
    if (outcome === 'refused' || outcome === 'no-responders') call.isFolded = false;
    else if (MAKES.has(operation)) this.#foldBefore(call, (before) => before.operation !== operation);
    else if (operation === 'object info') this.#keep((this.#objectInfo = call), []);
    else if (operation === 'create key' && outcome === 'conflict') this.#keep(call, []);
    else if (operation === 'get key' && call.isFolded) {
      if (outcome === 'not-found') this.#keep(call);
      else this.#before.delete(nameOf(call));
    }
  }

  /** After a refused create, a client gets the key. If that finds a delete marker, it updates the key. */
  #keyCall(call: CallRecord): void {
    const last = this.#before.get(nameOf(call))?.at(-1)?.operation;
    if (call.operation === 'get key' && last === 'create key') call.isFolded = true;
    else if (call.operation === 'update key' && last === 'get key') {
      this.#foldBefore(call);
      call.operation = 'create key';
    } else this.#before.delete(nameOf(call));
  }

  #keep(call: CallRecord, before = this.#before.get(nameOf(call)) ?? []): void {
    remember(this.#before, nameOf(call), [...before.slice(-3), call], MAX_REMEMBERED);
  }

  #foldBefore(call: CallRecord, isStep: (before: CallRecord) => boolean = () => true): void {
    for (const before of this.#before.get(nameOf(call)) ?? []) if (isStep(before)) this.#log.fold(before);
    this.#before.delete(nameOf(call));
  }
}

function nameOf({ rare, subject, stream, consumer }: CallRecord): string {
  return rare?.name ?? entryOf(subject) ?? `${stream} ${consumer?.name ?? ''}`;
}
