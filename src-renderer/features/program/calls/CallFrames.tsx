import { visibleText } from '#basics/text/visible-text.ts';
import type { CallDetail, CallFrame } from '#broker/observe/call/model/call.ts';
import { bytesOf } from '#renderer/ui/base64.ts';
import { Code } from '#renderer/ui/Code.tsx';
import { counted } from '#renderer/ui/figures.ts';
import { Section } from '#renderer/ui/Inspector.tsx';
import { clockMs } from '#renderer/ui/times.ts';

/** The frames of a call, as they passed the link. */
export function CallFrames({ frames, moreFrames }: CallDetail) {
  return (
    <>
      {frames.map((frame, at) => (
        <Section
          key={at}
          title={frame.from === 'program' ? 'From the program' : 'From the server'}
          end={<span className="text-3 mono">{clockMs(frame.at)}</span>}
        >
          <Code label={`Frame ${at + 1}`} text={textOf(frame)} wrap />
        </Section>
      ))}
      {(moreFrames > 0 || frames.length === 0) && (
        <Section>
          <p className="text-3 fs-12">
            {frames.length === 0 ? 'This call has no frames.' : `${counted(moreFrames, 'later frame')} not kept`}
          </p>
        </Section>
      )}
    </>
  );
}

function textOf({ line, headers, payload }: CallFrame): string {
  const body = new TextDecoder().decode(bytesOf(payload ?? ''));
  return `${line}\n${headers}${body}`.trimEnd().split(/\r?\n/).map(visibleText).join('\n');
}
