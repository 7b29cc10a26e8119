import { traceLines } from '#broker/observe/trace/model/trace-text.ts';
import type { Trace } from '#broker/observe/trace/model/trace.ts';
import { otlpOf } from '#features/trace/model/otlp.ts';
import { LIGHT, pictureOf, type Colours } from '#features/trace/model/picture.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { copyText } from '#renderer/ui/copy-text.ts';
import { Menu } from '#renderer/ui/Menu.tsx';
import { saveFile } from '#renderer/ui/save-file.ts';
import { saveImage, savePng } from '#renderer/ui/save-image.ts';
import { toast } from '#renderer/ui/toasts.ts';
import { useTraces } from './traces-store.ts';

/** The buttons that copy a trace as text, and save it as a picture or as OTLP JSON. */
export function TraceExports({ trace, size = 'md' }: { trace: Trace; size?: 'md' | 'lg' }) {
  const name = `trace-${trace.title.replaceAll(/[^\w.-]+/g, '-').slice(0, 80)}`;
  const picture = () => pictureOf(trace, themeColours(), useTraces.getState().isFolding);
  const copy = async () => {
    const isCopied = await copyText(traceLines(trace).join('\n'));
    toast(
      isCopied
        ? { tone: 'plain', icon: 'check', title: 'Copied the trace' }
        : { tone: 'late', title: 'The clipboard is not available' },
    );
  };
  const entries = [
    { id: 'png', label: 'Picture', detail: 'PNG', onSelect: () => void savePng(`${name}.png`, picture()) },
    {
      id: 'svg',
      label: 'Drawing',
      detail: 'SVG',
      onSelect: () => void saveImage(`${name}.svg`, async () => new Blob([picture()], { type: 'image/svg+xml' })),
    },
    {
      id: 'otlp',
      label: 'OpenTelemetry',
      detail: 'OTLP JSON',
      onSelect: () => void saveFile(`${name}.json`, otlpOf([trace])),
    },
  ];
  return (
    <>
      <Button icon="copy" size={size} onPress={() => void copy()}>
        Copy as text
      </Button>
      <Menu label="Save as" placement="bottom end" groups={[{ entries }]}>
        <Button icon="download" size={size}>
          Save as
        </Button>
      </Menu>
    </>
  );
}

function themeColours(): Colours {
  const theme = getComputedStyle(document.body);
  const entries = Object.entries(LIGHT).map(([name, light]) => [name, theme.getPropertyValue(`--${name}`) || light]);
  return Object.fromEntries(entries) as Colours;
}
