/** The components that show and edit a payload, whatever its source. */
export { PayloadView } from './PayloadView.tsx';
export { PayloadEditor } from './PayloadEditor.tsx';
export {
  draftBytes,
  draftOfBytes,
  draftProblem,
  emptyDraft,
  looksLikeJson,
  type PayloadDraft,
} from './payload-draft.ts';
export { MisfitMark } from './SchemaNote.tsx';
export { useDecodedPayload } from './use-decoded.ts';
