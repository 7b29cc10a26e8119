import { useState } from 'react';
import { perform } from '#renderer/features/canvas/drawing/canvas-state.ts';
import { pathOfDesign } from '#renderer/features/design/designer-path.ts';
import { useLint } from '#renderer/features/design/lint/lint-store.ts';
import { useHost, useTopic } from '#renderer/host/index.ts';
import { pointMark } from '#renderer/state/points.ts';
import { navigate } from '#renderer/state/route.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { counted } from '#renderer/ui/figures.ts';
import { isPlaying, startPlay, stopPlay, usePlay } from './play-state.ts';

/**
 * The button that plays or stops the design in the lab. Only one design can play at a time, so while another one plays,
 * the button stops that one instead.
 */
export function PlayButton({ id }: { id: string }) {
  const host = useHost();
  const isOn = usePlay(isPlaying);
  const [isBusy, setBusy] = useState(false);
  const status = useTopic('play.status', null);
  const other = status && status.state !== 'ended' && status.designId !== id ? status.designName : null;
  const stopOther = async () => {
    setBusy(true);
    await stopPlay(host);
    setBusy(false);
  };
  const toggle = async () => {
    const { report, isBehind } = useLint.getState();
    const errors = isBehind ? 0 : (report?.blocking ?? 0);
    if (!isOn && errors > 0) {
      const reason = `The design has ${counted(errors, 'error')}, so it does not play.`;
      perform({ refusal: { reason, instead: 'Correct what is marked in red.', isOfServer: false } });
      return;
    }
    setBusy(true);
    if (!isOn) navigate(pathOfDesign(id, 'system'));
    await (isOn ? stopPlay(host) : startPlay(host, id));
    setBusy(false);
  };
  if (other !== null) {
    return (
      <Button icon="stop" busy={isBusy} onPress={() => void stopOther()}>
        Stop {other}, which plays
      </Button>
    );
  }
  return (
    <Button
      variant="primary"
      icon={isOn ? 'stop' : 'play'}
      busy={isBusy}
      {...pointMark('designer.play')}
      onPress={() => void toggle()}
    >
      {isOn ? 'Stop' : 'Play'}
    </Button>
  );
}
