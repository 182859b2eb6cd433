// Imports an HTTP response from Riak or from CouchDB's open_revs as siblings. MIME libraries do not work here: they
// need CRLF and the boundary parameter, and a multipart body pasted from a terminal has neither.
import type { Json } from '#store/protocol/value.ts';
import { parseCouchDbExport } from './couchdb';
import { type DataFile, MAX_ENTRIES, rejectData, rejectTooManyEntries } from './data-file';
import { fixedLayoutFile } from './entries';
import {
  type HttpResponse,
  hasFurtherResponse,
  headerValue,
  parseHttpResponse,
  startsLikeHttpResponse,
  withoutCurlProgress,
} from './http-response';
import { tryParseJsonValue } from './json-documents';

const SAMPLE_CHARACTERS = 10_000;
const FIRST_PART = /^(--\S+)[ \t]*(?:\r\n|\r|\n)(?:[\w-]+:.*(?:\r\n|\r|\n))*?content-type:/im;
const TEXT_TYPE = /^text\/|json|xml|urlencoded|charset=/i;
/** Matches a control character other than white space, or a byte that could not be decoded. */
const NOT_TEXT = /[^\P{Cc}\s]|\ufffd/u;
const CURL_OPTIONS = 'curl -i -H "Accept: multipart/mixed, */*;q=0.5"';

const STATUS_ADVICE: Readonly<Record<string, string>> = {
  404: 'the key was deleted or never written, or the URL is wrong',
  406: `Riak sends this if only multipart is accepted and the key has no siblings, so fetch it with ${CURL_OPTIONS}`,
};

/** A part of a multipart response, or the whole of a response with one value. */
interface RawPart {
  readonly location: string;
  readonly headers: string;
  /** Undefined if no blank line follows the headers. */
  readonly body: string | undefined;
}

/** Throws LabError `bad-data` for a response with binary values, which no choice of encoding would make readable. */
export function rejectBinaryResponse(bytes: Uint8Array): void {
  const decode = (end?: number) => new TextDecoder().decode(bytes.subarray(0, end));
  if (!startsLikeHttpResponse(decode(SAMPLE_CHARACTERS))) return;

  const text = withoutCurlProgress(decode());
  rejectAttachments(text);
  const response = parseHttpResponse(text);
  const parts = response && isRiakValue(response) ? [wholeBody(response)] : splitMultipart(text)?.parts;
  for (const part of parts ?? []) rejectBinaryPart(part);
}

function rejectAttachments(text: string): void {
  if (startsLikeHttpResponse(text) && /^content-type: multipart\/related/im.test(text))
    rejectData('it includes attachments: fetch the leaves with the header “Accept: application/json”');
}

/** The headers alone do not decide: clients store text as octet-stream, and `curl --compressed` decompresses a body. */
function rejectBinaryPart({ location, headers, body = '' }: RawPart): void {
  if (!NOT_TEXT.test(body)) return;

  const limit = 'only text and JSON values can be read';
  const compression = headerValue(headers, 'content-encoding') ?? '';
  if (/gzip|deflate|compress|br|zstd/i.test(compression))
    rejectData(`${location} is compressed with ${compression}: ${limit}`);

  const type = headerValue(headers, 'content-type') ?? 'text/plain';
  if (!TEXT_TYPE.test(type) || body.includes('\0')) rejectData(`${location} is binary (stored as ${type}): ${limit}`);
}

/**
 * Parses a multipart response, or Riak's response for a key with one value. Returns undefined if the text is neither.
 * Throws LabError `bad-data`, also for a response with an error status.
 */
export function parseSiblingsResponse(saved: string, fileName: string): DataFile | undefined {
  rejectAttachments(saved);
  const text = withoutCurlProgress(saved);
  const response = parseHttpResponse(text);
  if (response && isRiakValue(response))
    return riakPartsToDataFile([parseSingleValue(response)], response.preamble, fileName);

  const multipart = splitMultipart(text);
  if (multipart !== undefined) return parseMultipart(multipart, fileName);

  if (/^Siblings:\s+\w+\s*$/m.test(text.slice(0, SAMPLE_CHARACTERS)))
    return rejectData(`it lists only the vtags of Riak siblings: fetch their values with ${CURL_OPTIONS}`);
  if (response !== undefined) rejectUnusableResponse(response);
  return undefined;
}

function rejectUnusableResponse(response: HttpResponse): void {
  const { status, body } = response;
  if (hasFurtherResponse(response)) rejectData('it contains several HTTP responses: import one at a time');

  if (/^[45]/.test(status)) {
    const reason = /^[^<\s].{0,200}/.exec(body.trim())?.[0] ?? 'it has no value';
    rejectData(`it is an error response (${status}): ${STATUS_ADVICE[status.slice(0, 3)] ?? reason}`);
  }
  if (body.trim() === '') rejectData(`it has only the headers of a response (${status}): save it with curl -i`);
}

const isRiakValue = (response: HttpResponse): boolean =>
  response.status.startsWith('200') &&
  headerValue(response.headers, 'x-riak-vclock') !== undefined &&
  !headerValue(response.headers, 'content-type')?.startsWith('multipart/') &&
  !hasFurtherResponse(response);

const wholeBody = ({ headers, body }: HttpResponse): RawPart => ({ location: 'the body', headers, body });

/** No boundary ends a single value, so only its Content-Length shows that an editor or a terminal has changed it. */
function parseSingleValue(response: HttpResponse): Part {
  const { headers, body } = response;
  const part = parsePart(wholeBody(response));
  const length = headerValue(headers, 'content-length');
  if (part.value !== body || length === undefined || headerValue(headers, 'content-encoding')) return part;

  const sizeOf = (text: string): number => new TextEncoder().encode(text).length;
  const value = [body, body.replace(/\r?\n$/, ''), body.trimEnd()].find((text) => sizeOf(text) === Number(length));
  if (value !== undefined) return { ...part, value };
  // In an encoding such as Latin-1, each character was one byte.
  if (body.length === Number(length)) return part;

  return rejectData(
    `its body has ${sizeOf(body)} bytes, but its Content-Length is ${length}: save the response again with curl -i -o FILE`,
  );
}

interface Multipart {
  readonly boundary: string;
  readonly preamble: string;
  readonly parts: readonly RawPart[];
  /** The text after the last boundary. */
  readonly end: string;
}

function splitMultipart(text: string): Multipart | undefined {
  const boundary = FIRST_PART.exec(text.slice(0, SAMPLE_CHARACTERS))?.[1];
  if (boundary === undefined) return undefined;

  const delimiter = new RegExp(String.raw`(?:^|\r\n|\r|\n)${boundary.replace(/\W/g, '\\$&')}(?=\s|--)`);
  const [preamble = '', ...sections] = text.split(delimiter);
  const end = sections.pop() ?? '';
  if (sections.length > MAX_ENTRIES) return rejectTooManyEntries('parts');

  const parts = sections.map((section, i): RawPart => {
    const gap = /\r?\n[ \t]*\r?\n|\r\r/.exec(section);
    const body = gap === null ? undefined : section.slice(gap.index + gap[0].length);
    return { location: `part ${i + 1}`, headers: section.slice(0, gap?.index), body };
  });
  return { boundary, preamble, parts, end };
}

function parseMultipart({ boundary, preamble, parts, end }: Multipart, fileName: string): DataFile {
  if (!end.startsWith('--')) return rejectData(`the multipart response is truncated: “${boundary}--” is missing`);
  if (FIRST_PART.test(end.slice(0, SAMPLE_CHARACTERS)) || parts.some(({ headers }) => headers.startsWith('--')))
    return rejectData('it contains several multipart responses: import one at a time');

  const documents = parts.map(parsePart);
  return (
    parseCouchDbExport({ documents, notes: longNumberNotes(documents) }) ??
    riakPartsToDataFile(documents, preamble, fileName)
  );
}

interface Part {
  readonly location: string;
  readonly value: Json;
  readonly isDeleted: boolean;
  /** True if the part is declared as JSON, but is invalid or would lose a field when parsed. */
  readonly isBadJson: boolean;
  /** Set if the part has numbers that are read as text. */
  readonly note: string | undefined;
}

const longNumberNotes = (parts: readonly Part[]): readonly string[] =>
  parts.flatMap(({ note }) => note ?? []).slice(0, 1);

function parsePart(part: RawPart): Part {
  const { location, headers, body = '' } = part;
  if (/^content-type:\s*multipart\//im.test(headers))
    return rejectData(
      `${location} is itself a multipart response, as in a Riak link walk: fetch each object by its key, and import that`,
    );
  const isDeleted = /^x-riak-deleted:\s*true/im.test(headers);
  if (part.body === undefined && !isDeleted)
    return rejectData(`${location} has no blank line between its headers and its body`);
  rejectBinaryPart(part);

  const isJson = /json/i.test(headerValue(headers, 'content-type') ?? '');
  const notes: string[] = [];
  // curl labels every body as a form unless told otherwise, so JSON is often stored under the wrong type.
  const json = isJson || /^\s*[[{]/.test(body) ? (tryParseJsonValue(body, notes) as Json | undefined) : undefined;
  const isBadJson = isJson && json === undefined;
  return { location, value: json === undefined ? body : json, isDeleted, isBadJson, note: notes[0] };
}

function riakPartsToDataFile(parts: readonly Part[], preamble: string, fileName: string): DataFile {
  const requested = /\/(?:keys|riak\/[^/\s]+)\/([^/\s?"'>&]+)/.exec(preamble)?.[1];
  const key =
    requested === undefined ? fileName.replace(/(?<=.)\.\w+$/, '') : new URLSearchParams(`key=${requested}`).get('key');
  const live = parts.filter(({ isDeleted }) => !isDeleted);
  const [first, ...others] = live.map(({ value }) => value);
  const badJsonNotes = live.flatMap(({ location, isBadJson }) =>
    isBadJson ? `The JSON in ${location} is invalid or would lose data, so it is read as text.` : [],
  );
  const notes = [...badJsonNotes, ...longNumberNotes(live)];
  const file = fixedLayoutFile(
    parts.length > 1 ? 'Riak multipart siblings' : 'Riak value',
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
