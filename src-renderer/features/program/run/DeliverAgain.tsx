import { useState } from 'react';
import type { Call } from '#broker/observe/call/model/call.ts';
import { useHost } from '#renderer/host/index.ts';
import { tracePath } from '#renderer/state/paths.ts';
import { navigate } from '#renderer/state/route.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { toast } from '#renderer/ui/toasts.ts';
import { Tooltip } from '#renderer/ui/Tooltip.tsx';
import { attempt } from './attempt.ts';

/** Delivers the message of a call again to its program. Outside a trace, it then opens the one with both deliveries. */
export function DeliverAgain({ call: { id, program, target }, isInTrace }: { call: Call; isInTrace: boolean }) {
  const host = useHost();
  const [isBusy, setBusy] = useState(false);
  const deliver = async () => {
    setBusy(true);
    await attempt(
      'Not delivered',
      async () => {
        const start = await host.call('debug.deliverAgain', { call: id });
        toast({
          tone: 'plain',
          icon: 'check',
          title: `${program} has ${target} again`,
          text: 'No other reader got it. What it does for it is real.',
        });
        if (!isInTrace) navigate(tracePath(start));
      },
      'late',
    );
    setBusy(false);
  };
  return (
    <>
      <span className="grow" />
      <Tooltip content={`To ${program} alone. What it publishes or writes for it is real`}>
        <Button icon="restart" busy={isBusy} onPress={() => void deliver()}>
          Deliver again
        </Button>
      </Tooltip>
    </>
  );
}
