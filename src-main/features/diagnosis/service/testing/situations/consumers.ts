import type { Situation } from '../situation-context.ts';
import { ACKS } from './acks.ts';
import { CLIENTS } from './clients.ts';
import { SETTINGS } from './settings.ts';

/** Situations in which a consumer delivers nothing. */
export const CONSUMERS: Record<string, Situation> = { ...SETTINGS, ...ACKS, ...CLIENTS };
