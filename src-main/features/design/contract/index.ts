import { design as plans } from './design.ts';
import { houseRules } from './house-rules.ts';
import { isolation } from './isolation.ts';
import { partition } from './partition.ts';

/** The contract for design files and their checks. */
export const design = { ...plans, ...partition, ...houseRules, ...isolation };
