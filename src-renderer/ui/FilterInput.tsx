import type { ComponentProps } from 'react';
import styles from './Input.module.css';
import { Input } from './Input.tsx';

interface FilterInputProps extends Omit<ComponentProps<typeof Input>, 'aria-label' | 'type' | 'icon'> {
  label: string;
}

/** A search field for filtering a list by name or subject. The caller does the filtering. */
export function FilterInput({ label, className = styles.filter, ...rest }: FilterInputProps) {
  return <Input type="search" aria-label={label} icon="filter" mono className={className} {...rest} />;
}
