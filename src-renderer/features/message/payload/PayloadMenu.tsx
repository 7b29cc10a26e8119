import { Packing, type DecodedPayload, type PayloadForm } from '#features/message/model/payload.ts';
import { useTopic } from '#renderer/host/index.ts';
import { openDialog } from '#renderer/state/dialogs.ts';
import { IconButton } from '#renderer/ui/IconButton.tsx';
import { Menu, type MenuEntry } from '#renderer/ui/Menu.tsx';
import { formLabels, packingLabels } from './format.ts';
import { SchemasDialog } from './SchemasDialog.tsx';
import type { ViewChoice } from './view-choice.ts';

interface PayloadMenuProps {
  choice: ViewChoice;
  decoded: DecodedPayload | null;
  onChoose: (change: Partial<ViewChoice>) => void;
}

const FORMS: readonly PayloadForm[] = ['json', 'msgpack', 'cbor', 'protobuf', 'base64'];

/**
 * The menu that selects how to decode a payload: its format, its compression, or a Protobuf type from the workspace's
 * .proto files.
 */
export function PayloadMenu({ choice, decoded, onChoose }: PayloadMenuProps) {
  const schemas = useTopic('payload.schemas', null) ?? [];
  const show = (change: Partial<ViewChoice>) => onChoose({ pane: choice.pane === 'both' ? 'both' : 'form', ...change });
  const forms: MenuEntry[] = FORMS.map((form) => ({
    id: form,
    label: form === 'protobuf' ? 'Protobuf, by field numbers' : formLabels[form],
    isChosen: choice.form === form && (form !== 'protobuf' || choice.type === null),
    onSelect: () => show({ form, type: null }),
  }));
  const types: MenuEntry[] = schemas.flatMap((file) =>
    file.types.map((type) => ({
      id: `type ${type}`,
      label: type,
      detail: file.name,
      isChosen: choice.form === 'protobuf' && choice.type === type,
      onSelect: () => show({ form: 'protobuf', type }),
    })),
  );
  return (
    <Menu
      label="Payload format"
      placement="bottom end"
      groups={[
        {
          heading: 'Read as',
          entries: [
            {
              id: 'auto',
              label: 'Detect automatically',
              detail: decoded?.guess ? formLabels[decoded.form] : undefined,
              isChosen: choice.form === 'auto',
              onSelect: () => show({ form: 'auto', type: null }),
            },
            ...forms,
          ],
        },
        {
          heading: 'Protobuf types',
          entries: [
            ...types,
            {
              id: 'schemas',
              label: '.proto files…',
              icon: 'file',
              onSelect: () => openDialog((close) => <SchemasDialog onClose={close} />),
            },
          ],
        },
        {
          heading: 'Compression',
          entries: (['auto', ...Packing.options] as const).map((packing) => ({
            id: `packing ${packing}`,
            label: packingLabels[packing],
            isChosen: choice.packing === packing,
            onSelect: () => onChoose({ packing }),
          })),
        },
        {
          heading: 'Layout',
          entries: [
            {
              id: 'indent',
              label: 'Indented',
              isChosen: choice.isIndented,
              onSelect: () => onChoose({ isIndented: true }),
            },
            {
              id: 'raw',
              label: 'As stored',
              isChosen: !choice.isIndented,
              onSelect: () => onChoose({ isIndented: false }),
            },
          ],
        },
      ]}
    >
      <IconButton icon="more" label="Payload format" size="sm" />
    </Menu>
  );
}
