import { useTopic } from '#renderer/host/index.ts';
import type { Slots, SlotProps } from '#renderer/state/slots.tsx';
import { Chip } from '#renderer/ui/Chip.tsx';
import { Backlog } from './Backlog.tsx';
import { Balance } from './Balance.tsx';
import { FollowMessage } from './FollowMessage.tsx';
import { MeasuredConsumer, MeasuredStream } from './Measured.tsx';
import { PlayLink } from './play-state.ts';
import { PlayButton } from './PlayButton.tsx';
import { PlayFigures } from './PlayFigures.tsx';
import { PlayGuide } from './PlayGuide.tsx';
import { PlayStrip } from './PlayStrip.tsx';
import { refuseRename } from './refuse-rename.ts';
import { StageTimes } from './StageTimes.tsx';
import { StandInKnobs } from './StandInKnobs.tsx';

/** What Play adds to the Designer and its canvas. */
export const playSlots: Partial<Slots> = {
  'designs.state': PlayingChip,
  'designer.play': PlayButton,
  'designer.open': PlayLink,
  'inspector.stream': ({ stream }) => <MeasuredStream name={stream} />,
  'inspector.consumer': ({ stream, consumer }) => <MeasuredConsumer stream={stream} name={consumer} />,
  'canvas.strip': PlayStrip,
  'canvas.figures': PlayFigures,
  'canvas.below': Balance,
  'canvas.guide': PlayGuide,
  'canvas.service': StandIn,
  'canvas.refuseRename': refuseRename,
};

function PlayingChip({ id }: SlotProps['designs.state']) {
  const status = useTopic('play.status', null);
  if (status?.designId !== id || status.state === 'ended') return null;
  return (
    <Chip kind="ok" icon="play">
      playing
    </Chip>
  );
}

function StandIn({ service, subjects }: SlotProps['canvas.service']) {
  return (
    <>
      <StandInKnobs name={service} />
      <Backlog service={service} />
      <StageTimes service={service} />
      <FollowMessage subjects={subjects} />
    </>
  );
}
