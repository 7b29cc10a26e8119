export { misbehave, type Misbehaviour } from './misbehave.ts';
export { Pull } from './pull.ts';
