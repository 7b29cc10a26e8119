import type { Connection, ConnectInfo, Direction } from '#broker/cluster/link/index.ts';
import type { MakeStage, Stage } from '#broker/cluster/link/stage.ts';
import { ObservedPrograms } from '../../program/observed-programs.ts';
import { MAX_PAGE, type CallFilter } from '../model/call-log.ts';

/** The taps and the log of a lab, fed with bytes in place of sockets, so that a test decides where the bytes are cut. */
export class FedPrograms {
  readonly programs = new ObservedPrograms();

  connect(name: string | null, protocol: ConnectInfo['protocol'] = 'nats') {
    const passed: Record<Direction, Buffer[]> = { up: [], down: [] };
    let stages: Record<Direction, Stage> | null = null;
    const stageOf = (make: MakeStage, direction: Direction) =>
      make({ push: (chunk) => passed[direction].push(chunk), end() {}, drained() {} });
    const connection = {
      port: 1,
      onClosed(_isBroken: boolean) {},
      setTaps(taps: Record<Direction, MakeStage> | null) {
        stages = taps && { up: stageOf(taps.up, 'up'), down: stageOf(taps.down, 'down') };
      },
    };
    this.programs.add('n1', connection as unknown as Connection, { name, lang: 'test', version: '1', protocol });
    const feed = (direction: Direction, bytes: string | Buffer) => stages?.[direction].push(Buffer.from(bytes));
    return {
      feed,
      up: (bytes: string | Buffer) => feed('up', bytes),
      down: (bytes: string | Buffer) => feed('down', bytes),
      passed: (direction: Direction) => Buffer.concat(passed[direction]),
      close: (isBroken = false) => connection.onClosed(isBroken),
    };
  }

  async calls(filter: CallFilter = {}) {
    return (await this.programs.calls.page({ filter, limit: MAX_PAGE })).calls;
  }

  /** The calls as a user reads them. */
  async rows(filter: CallFilter = {}): Promise<string[]> {
    const calls = await this.calls(filter);
    return calls.map(({ operation, target, result, resultNote }) =>
      `${operation} ${target}: ${result} ${resultNote}`.trim(),
    );
  }
}

/** A PUB or MSG with its sizes, and with an H if it has headers. `words` are those between the verb and the sizes. */
export function message(verb: 'PUB' | 'MSG', words: string, payload = '', headers?: string): string {
  if (headers === undefined) return `${verb} ${words} ${Buffer.byteLength(payload)}\r\n${payload}\r\n`;
  const block = `NATS/1.0${headers}\r\n\r\n`;
  const size = Buffer.byteLength(block);
  return `H${verb} ${words} ${size} ${size + Buffer.byteLength(payload)}\r\n${block}${payload}\r\n`;
}
