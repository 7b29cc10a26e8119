import { z } from 'zod';
import { ConfigTemplate } from '../model/template.ts';
import { SeenStream } from './seen-streams.ts';

export const STREAMS_KEY = { name: 'streams', schema: z.array(SeenStream) };
export const CONFIG_TEMPLATES_KEY = { name: 'config-templates', schema: z.array(ConfigTemplate), isSavedByUser: true };
