import { useState } from 'react';
import { withShortIds } from '#basics/text/short-ids.ts';
import type { TraceStart } from '#broker/observe/trace/model/trace.ts';
import { PathLink } from '#renderer/state/PathLink.tsx';
import { tracePath, TRACES } from '#renderer/state/paths.ts';
import { navigate } from '#renderer/state/route.ts';
import { EmptyState } from '#renderer/ui/EmptyState.tsx';
import { Icon } from '#renderer/ui/Icon.tsx';
import { IconButton } from '#renderer/ui/IconButton.tsx';
import { ScreenBar } from '#renderer/ui/ScreenBar.tsx';
import { SpanInspector } from './SpanInspector.tsx';
import { TraceExports } from './TraceExports.tsx';
import { TraceView } from './TraceView.tsx';
import { useTrace } from './use-trace.ts';

/** The trace of one message. */
export function TraceScreen({ start }: { start: TraceStart }) {
  return <Screen key={tracePath(start)} start={start} />;
}

function Screen({ start }: { start: TraceStart }) {
  const { trace, refusal } = useTrace(start);
  const [selected, select] = useState<string | null>(null);
  const asked = 'stream' in start ? `${start.stream} #${start.sequence}` : 'a message';
  const { stream = null, sequence = null } =
    'stream' in start ? start : 'saved' in start ? {} : (trace?.spans[trace.focus] ?? {});
  const step = (by: number) => {
    if (stream !== null && sequence !== null)
      navigate(tracePath({ ...('stream' in start && start), stream, sequence: sequence + by }));
  };
  return (
    <div className="fill-row">
      <div className="fill-column">
        <ScreenBar
          title={`Trace of ${withShortIds(trace?.title ?? asked)}`}
          crumb={
            <>
              <PathLink to={TRACES} className="text-3">
                Traces
              </PathLink>
              <Icon name="chevron-right" size={14} />
            </>
          }
          actions={trace && <TraceExports trace={trace} />}
        >
          {stream !== null && sequence !== null && (
            <span className="line gap-4 rigid">
              <IconButton
                icon="chevron-left"
                variant="outline"
                label={`Previous message of ${stream}`}
                isDisabled={sequence <= 1}
                onPress={() => step(-1)}
              />
              <IconButton
                icon="chevron-right"
                variant="outline"
                label={`Next message of ${stream}`}
                onPress={() => step(1)}
              />
            </span>
          )}
        </ScreenBar>
        {trace !== null && <TraceView trace={trace} selected={selected} onSelect={select} />}
        {trace === null && refusal !== null && (
          <div className="fill-column padded">
            <EmptyState icon="trace" title={refusal.message}>
              {refusal.help}
            </EmptyState>
          </div>
        )}
      </div>
      {trace !== null && selected !== null && <SpanInspector trace={trace} selected={selected} onSelect={select} />}
    </div>
  );
}
