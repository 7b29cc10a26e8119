import { afterEach, expect, test, vi } from 'vitest';
import { FedPrograms, message } from '../../testing/fed-programs.ts';

afterEach(() => void vi.useRealTimers());

test.each([0, 50, 190])('finds a skipped message whose first delivery passed the link %i ms late', async (lateMs) => {
  vi.useFakeTimers({ toFake: ['performance', 'Date'] });
  const lab = new FedPrograms();
  const parser = lab.connect('parser');
  const config = { durable_name: 'w', ack_policy: 'explicit', ack_wait: 200e6 };
  const ackOf = (seq: number, attempt: number) => `$JS.ACK.S.w.${attempt}.${seq}.${seq + attempt - 1}.1.0`;
  parser.up(`SUB _INBOX.a.* 1\r\n${message('PUB', '$JS.API.CONSUMER.INFO.S.w _INBOX.a.1')}`);
  parser.down(message('MSG', '_INBOX.a.1 1', JSON.stringify({ stream_name: 'S', name: 'w', config })));

  vi.advanceTimersByTime(lateMs);
  parser.down(message('MSG', `s 2 ${ackOf(1, 1)}`) + message('MSG', `s 2 ${ackOf(2, 1)}`));
  parser.up(message('PUB', ackOf(2, 1), '+ACK'));
  for (const attempt of [2, 3, 4]) {
    vi.advanceTimersByTime(attempt === 2 ? 200 - lateMs : 200);
    parser.down(message('MSG', `s 2 ${ackOf(1, attempt)}`));
  }

  const streams = [{ name: 'S', createdAt: 0, consumers: [{ name: 'w', createdAt: 0 }] }];
  const [stream] = await lab.programs.calls.activity({ account: 'A', streams });
  expect(stream?.consumers[0]?.unanswered).toMatchObject({ messages: 1, seq: 1, isSkipped: true });
});
