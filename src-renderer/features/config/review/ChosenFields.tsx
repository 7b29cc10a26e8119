import { shownValue } from '#features/config/model/shown-value.ts';
import { Facts } from '#renderer/ui/Facts.tsx';
import { isChanged, own, unknownNames, type AnyField, type Config } from '../config-draft.ts';
import styles from './Review.module.css';

/** Lists the fields of a configuration that differ from the server's defaults, with their formatted values. */
export function ChosenFields({ fields, config }: { fields: readonly AnyField[]; config: Config }) {
  return (
    <>
      <h3 className={styles.heading}>Changed from the server’s defaults</h3>
      <Facts
        rows={[
          ...fields
            .filter((field) => isChanged(field, config))
            .map((field) => [field.label, shownValue(field, own(config, field.name))] as const),
          ...unknownNames(fields, config).map((name) => [name, JSON.stringify(own(config, name))] as const),
        ]}
      />
    </>
  );
}
