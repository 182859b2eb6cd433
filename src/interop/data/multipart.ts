// Imports a multipart/mixed HTTP response from Riak or from CouchDB's open_revs as siblings. MIME libraries do not work
// here: they need CRLF and the boundary parameter, and a body pasted from a terminal has neither.
import type { Json } from '../../protocol/value';
import { parseCouchDbExport } from './couchdb';
import { type DataFile, MAX_ENTRIES, rejectData, rejectTooManyEntries } from './data-file';
import { fixedLayoutFile } from './entries';
import { tryParseExactJson } from './json-documents';

const SAMPLE_CHARACTERS = 10_000;
/** Matches the start of a multipart body, an HTTP request or response, or a curl transcript. */
const RESPONSE_START = /^\s*(?:--|HTTP\/|[<>*$] |curl |Siblings:|GET \S+ HTTP\/\d)/;
const FIRST_PART = /^(--\S+)[ \t]*(?:\r\n|\r|\n)(?:[\w-]+:.*(?:\r\n|\r|\n))*?content-type:/im;

export const startsLikeHttpResponse = (text: string): boolean => RESPONSE_START.test(text);

/** Throws LabError `bad-data` for CouchDB's leaves with their attachments, whose bytes are usually not text. */
export function rejectAttachments(content: Uint8Array | string): void {
  const decode = (end?: number) =>
    typeof content === 'string' ? content.slice(0, end) : new TextDecoder().decode(content.subarray(0, end));
  if (startsLikeHttpResponse(decode(SAMPLE_CHARACTERS)) && /^content-type: multipart\/related/im.test(decode()))
    rejectData('it includes attachments: fetch the leaves with the header “Accept: application/json”');
}

/** Parses a multipart response; returns undefined if the text is not one. Throws LabError `bad-data`. */
export function parseMultipartResponse(text: string, fileName: string): DataFile | undefined {
  rejectAttachments(text);
  const sample = text.slice(0, SAMPLE_CHARACTERS);
  const boundary = FIRST_PART.exec(sample)?.[1];
  if (boundary === undefined) {
    if (!/^Siblings:\s+\w+\s*$/m.test(sample)) return undefined;
    return rejectData('it lists only the vtags of Riak siblings: fetch their values with “Accept: multipart/mixed”');
  }
  const delimiter = new RegExp(String.raw`(?:^|\r\n|\r|\n)${boundary.replace(/\W/g, '\\$&')}(?=\s|--)`);
  const [preamble = '', ...sections] = text.split(delimiter);
  const end = sections.pop() ?? '';
  if (!end.startsWith('--')) return rejectData(`the multipart response is truncated: “${boundary}--” is missing`);
  if (FIRST_PART.test(end.slice(0, SAMPLE_CHARACTERS)) || sections.some((section) => section.startsWith('--')))
    return rejectData('it contains several multipart responses: import one at a time');
  if (sections.length > MAX_ENTRIES) return rejectTooManyEntries('parts');
  const parts = sections.map((section, i) => parsePart(section, `part ${i + 1}`));
  return parseCouchDbExport({ documents: parts, notes: [] }) ?? riakPartsToDataFile(parts, preamble, fileName);
}

interface Part {
  readonly location: string;
  readonly value: Json;
  readonly isDeleted: boolean;
  /** True if the part is declared as JSON, but is invalid or would lose precision when parsed. */
  readonly isBadJson: boolean;
}

function parsePart(section: string, location: string): Part {
  const gap = /\r?\n[ \t]*\r?\n|\r\r/.exec(section);
  const headers = section.slice(0, gap?.index);
  const body = gap === null ? '' : section.slice(gap.index + gap[0].length);
  if (/^content-type:\s*multipart\//im.test(headers))
    return rejectData(
      `${location} is itself a multipart response, as in a Riak link walk: fetch each object by its key, and import that`,
    );
  const isDeleted = /^x-riak-deleted:\s*true/im.test(headers);
  if (gap === null && !isDeleted) return rejectData(`${location} has no blank line between its headers and its body`);
  const isJson = /^content-type:.*json/im.test(headers);
  // curl labels every body as a form unless told otherwise, so JSON is often stored under the wrong type.
  const json = isJson || /^\s*[[{]/.test(body) ? (tryParseExactJson(body) as Json | undefined) : undefined;
  return { location, value: json === undefined ? body : json, isDeleted, isBadJson: isJson && json === undefined };
}

function riakPartsToDataFile(parts: readonly Part[], preamble: string, fileName: string): DataFile {
  const requested = /\/(?:keys|riak\/[^/\s]+)\/([^/\s?"'>&]+)/.exec(preamble)?.[1];
  const key =
    requested === undefined ? fileName.replace(/(?<=.)\.\w+$/, '') : new URLSearchParams(`key=${requested}`).get('key');
  const live = parts.filter(({ isDeleted }) => !isDeleted);
  const [first, ...others] = live.map(({ value }) => value);
  const notes = live.flatMap(({ location, isBadJson }) =>
    isBadJson ? `The JSON in ${location} is invalid or would lose precision, so it is read as text.` : [],
  );
  const file = fixedLayoutFile(
    'Riak multipart siblings',
    requested === undefined ? 'the file name' : 'the request URL',
    {
      entries: first === undefined ? [] : [{ location: 'part 1', key: key ?? '', values: [first, ...others] }],
      skipped: parts.flatMap(({ location, isDeleted }) => (isDeleted ? { location, reason: 'it is a tombstone' } : [])),
      notes,
    },
  );
  const siblings = parts.map(({ value, isDeleted }) => (isDeleted ? undefined : value));
  return {
    ...file,
    conflicts: () => (siblings.length > 1 ? [{ key: key ?? '', base: undefined, siblings, notes }] : []),
  };
}
